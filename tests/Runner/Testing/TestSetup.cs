using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Tests;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary>Builds the tests, and meanwhile gets what they need: Redis servers, linters and the lab.</summary>
internal sealed class TestSetup(IAnsiConsole console, string root, TimeProvider time)
{
    private const string HomebrewAdvice = "With Homebrew, run: brew install redis";

    private readonly Dictionary<Suite, string> _obstacles = [];

    /// <summary>The suites that this machine can't run, each with the reason.</summary>
    public IReadOnlyDictionary<Suite, string> Obstacles => _obstacles;

    /// <summary>False if the build or the start of the lab has failed. The reason is printed.</summary>
    public async Task<bool> PrepareAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        if (plan.Has(Suite.Lab) && await LabScripts.FindObstacleAsync(cancellationToken) is { } obstacle)
            _obstacles[Suite.Lab] = $"The lab can't run on this machine. {obstacle.Text}";

        var usesLab = plan.Has(Suite.Lab) && !_obstacles.ContainsKey(Suite.Lab);
        var succeeded = await Task.WhenAll(
            BuildAsync(plan, usesLab, cancellationToken), InstallAsync(plan, usesLab, cancellationToken));
        console.WriteLine($"build and setup: {TestReport.Format(time.GetElapsedTime(startedAt))}");
        return !succeeded.Contains(false);
    }

    private async Task<bool> BuildAsync(TestPlan plan, bool usesLab, CancellationToken cancellationToken)
    {
        var target = plan.OnlyProjects is [var only] ? only : Path.Combine(root, Repository.Solution);
        console.WriteLine($"building {Path.GetFileName(target)}");
        string[] build = ["build", target, "-c", "Release", $"-p:RunAnalyzers={ContinuousIntegration.IsActive}"];
        if (!await RunBuildAsync(DotNet.Program, build, cancellationToken))
            return false;

        // Tests start ./redisinfra as users do. Its first run builds it and installs the Pulumi CLI.
        var startsLauncher = usesLab || plan is { IsQuick: false, OnlyProjects: null };
        return !startsLauncher
            || await RunBuildAsync(Path.Combine(root, "redisinfra"), ["stack", "--help"], cancellationToken);
    }

    /// <summary>Names each test project that is built, and only shows the other output after a failure.</summary>
    private async Task<bool> RunBuildAsync(string program, string[] arguments, CancellationToken cancellationToken)
    {
        var lines = new List<string>();
        if (await Child.RunAsync(program, arguments, Read, cancellationToken) == ExitCodes.Done)
            return true;

        // MSBuild prints each error twice.
        console.WriteLine(string.Join('\n', lines.Distinct()));
        return false;

        void Read(string line)
        {
            if (line.Split(" -> ") is not [var project, _])
                lines.Add(line);
            else if (project.EndsWith(".Tests", StringComparison.Ordinal))
                console.WriteLine($"  built {project.Trim()}");
        }
    }

    /// <summary>One step after the other, because two processes can't install packages at once.</summary>
    private async Task<bool> InstallAsync(TestPlan plan, bool usesLab, CancellationToken cancellationToken)
    {
        if (!plan.IsQuick && plan.Has(Suite.Unit))
        {
            // Where these can't be installed, their tests skip themselves.
            await TryPutOnPathAsync(TestTools.ShellCheck, cancellationToken);
            await TryPutOnPathAsync(TestTools.Promtool, cancellationToken);
        }

        if (!plan.IsQuick && (plan.Has(Suite.Redis) || usesLab))
            await InstallMoreServersAsync(cancellationToken);
        if (!plan.IsQuick && plan.Has(Suite.Redis))
            await InstallPinnedServersAsync(cancellationToken);
        if (!plan.IsQuick && usesLab)
            await TryPutOnPathAsync(TestTools.Prometheus, cancellationToken);
        if (plan.Has(Suite.Redis) && await TryPutOnPathAsync(TestTools.Redis, cancellationToken) is { } reason)
            _obstacles[Suite.Redis] = OperatingSystem.IsMacOS() ? $"{reason}\n{HomebrewAdvice}" : reason;

        // Also if the lab runs, because an interrupted test may have left a node off or cut off.
        return !usesLab || await LabScripts.UpAsync(console.WriteLine, cancellationToken) == ExitCodes.Done;
    }

    /// <returns>Why the tool can't be installed; null if it is on the PATH now.</returns>
    private async Task<string?> TryPutOnPathAsync(Tool tool, CancellationToken cancellationToken)
    {
        try
        {
            var path = await ToolInstaller.Create(console.WriteLine).PathWithAsync(tool, cancellationToken);
            Environment.SetEnvironmentVariable("PATH", path);
            return null;
        }
        catch (DiagnosticException missing)
        {
            console.WriteLine(missing.Message);
            return missing.Message;
        }
    }

    /// <summary>What only the longer runs need: rclone, and Debian's Redis, proxies and module.</summary>
    private async Task InstallMoreServersAsync(CancellationToken cancellationToken)
    {
        await TryPutOnPathAsync(Rclone.Tool, cancellationToken);
        string[] packages = ["redis-server", "redis-tools", "nutcracker", "haproxy", "redis-redisearch"];
        var hasPackages = SystemPackages.HasApt
            && await LabScripts.RunAsync("packages.sh", packages, console.WriteLine, cancellationToken)
                == ExitCodes.Done;
        if (!hasPackages)
            console.WriteLine("Tests that need twemproxy, HAProxy or RediSearch fail unless you have installed these.");
    }

    private async Task InstallPinnedServersAsync(CancellationToken cancellationToken)
    {
        foreach (var version in TestServers.Pinned)
        {
            if (await TestServers.TryInstallAsync(version, cancellationToken) is { } failure)
            {
                console.WriteLine($"{failure} The tests that compare versions will be skipped.");
                return;
            }
        }
    }
}
