using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Runner.Lab;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary>Builds the tests, and meanwhile gets what they need: Redis servers, linters and the lab.</summary>
internal sealed class TestSetup(IAnsiConsole console, string root, TimeProvider time)
{
    /// <summary>False if something failed. The reason is printed.</summary>
    public async Task<bool> PrepareAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        var succeeded = await Task.WhenAll(BuildAsync(plan, cancellationToken), InstallAsync(plan, cancellationToken));
        console.WriteLine($"build and setup: {TestReport.Format(time.GetElapsedTime(startedAt))}");
        return !succeeded.Contains(false);
    }

    private async Task<bool> BuildAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        string[] build = ["build", Path.Combine(root, "RedisInfra.sln"), "-c", "Release", "-v", "q", "-nologo"];
        if (plan.IsQuick)
            return await RunQuietlyAsync(DotNet.Program, [.. build, "-p:RunAnalyzers=false"], cancellationToken);

        // Tests start ./redisinfra as users do. Its first run builds it and installs the Pulumi CLI.
        return await RunQuietlyAsync(DotNet.Program, build, cancellationToken)
            && await RunQuietlyAsync(Path.Combine(root, "redisinfra"), ["stack", "--help"], cancellationToken);
    }

    private async Task<bool> RunQuietlyAsync(string program, string[] arguments, CancellationToken cancellationToken)
    {
        var lines = new List<string>();
        if (await Child.RunAsync(program, arguments, lines.Add, cancellationToken) == ExitCodes.Done)
            return true;

        // MSBuild prints each error twice.
        console.WriteLine(string.Join('\n', lines.Distinct()));
        return false;
    }

    /// <summary>One step after the other, because two processes can't install packages at once.</summary>
    private async Task<bool> InstallAsync(TestPlan plan, CancellationToken cancellationToken)
    {
        if (plan.IsQuick)
            return true;

        // Where these can't be installed, their tests say what that means.
        if (!SearchPath.Has("shellcheck"))
            await LabScripts.RunAsync("packages.sh", ["shellcheck"], null, cancellationToken);
        if (!SearchPath.Has("promtool"))
            await LabScripts.RunAsync("packages.sh", ["prometheus"], null, cancellationToken);

        if (!await InstallServersAsync(cancellationToken))
            return false;

        return !plan.Filters.ContainsKey(Suite.Lab) || await StartLabAsync(cancellationToken);
    }

    private async Task<bool> StartLabAsync(CancellationToken cancellationToken)
    {
        if (await LabScripts.FindObstacleAsync(cancellationToken) is { } obstacle)
        {
            console.WriteLine(obstacle.ToString()); // the tests skip themselves and say why
            return true;
        }

        // Also if the lab runs, because an interrupted test may have left a node off or cut off.
        return await LabProgress.ShowAsync(console, LabScripts.UpAsync, cancellationToken) == ExitCodes.Done;
    }

    /// <summary>Also newer versions, where possible. Elsewhere, the tests that need those are skipped.</summary>
    private async Task<bool> InstallServersAsync(CancellationToken cancellationToken)
    {
        string[] programs = ["redis-server", "redis-cli", "nutcracker", "haproxy"];
        string[] packages = ["redis-server", "redis-tools", "nutcracker", "haproxy", "redis-redisearch"];
        var isInstalled = programs.All(SearchPath.Has) && File.Exists("/usr/lib/redis/modules/redisearch.so");
        if (!isInstalled
            && await LabScripts.RunAsync("packages.sh", packages, console.WriteLine, cancellationToken)
                != ExitCodes.Done)
        {
            return false;
        }

        if (!OperatingSystem.IsLinux() || !SearchPath.Has("apt-get"))
            return true;
        var lines = new List<string>();
        if (await LabScripts.RunAsync("servers.sh", ["get"], lines.Add, cancellationToken) != ExitCodes.Done)
        {
            lines.ForEach(console.WriteLine);
            console.WriteLine("redis: no newer servers, so the tests with Redis 8 and Valkey 9 are skipped");
        }

        return true;
    }
}
