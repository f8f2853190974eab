using RedisInfra.Cli.Common;
using RedisInfra.Runner.Lab;
using Spectre.Console;

namespace RedisInfra.Runner.Testing;

/// <summary>What the tests of a project need besides themselves: Redis servers, the Pulumi CLI, or the lab.</summary>
internal sealed class TestNeeds(IAnsiConsole console)
{
    /// <summary>Makes what is missing. False when that failed.</summary>
    public Task<bool> MakeAsync(string project, CancellationToken cancellationToken) => project switch
    {
        TestGroup.RedisProject => HaveServersAsync(cancellationToken),
        TestGroup.KubernetesProject => HaveLabAsync(cancellationToken),
        TestGroup.CliProject => HavePulumiAsync(cancellationToken),
        TestGroup.TidyProject => TryShellCheckAsync(cancellationToken),
        _ => Task.FromResult(true),
    };

    /// <summary>Tests start ./redisinfra as users do. Its first run builds it and installs the Pulumi CLI.</summary>
    private async Task<bool> HavePulumiAsync(CancellationToken cancellationToken) => await Child.RunAsync(
        Path.Combine(Repository.Root, "redisinfra"), ["stack", "--help"], null, console.WriteLine, cancellationToken)
        == ExitCodes.Done;

    private async Task<bool> HaveLabAsync(CancellationToken cancellationToken)
    {
        if (!await HavePulumiAsync(cancellationToken))
            return false;
        if (await LabScripts.FindObstacleAsync(cancellationToken) is { } obstacle)
        {
            console.WriteLine(obstacle); // the tests skip themselves and say why
            return true;
        }

        // For clients outside of the cluster.
        if (!IsOnPath("redis-cli"))
            await LabScripts.RunAsync("packages.sh", ["redis-tools"], console.WriteLine, cancellationToken);
        return await LabScripts.IsUpAsync(cancellationToken)
            || await LabProgress.ShowAsync(console, LabScripts.UpAsync, cancellationToken) == ExitCodes.Done;
    }

    /// <summary>Where it can't be installed, the tests say what that means.</summary>
    private static async Task<bool> TryShellCheckAsync(CancellationToken cancellationToken)
    {
        if (!IsOnPath("shellcheck"))
            await LabScripts.RunAsync("packages.sh", ["shellcheck"], _ => { }, cancellationToken);

        return true;
    }

    /// <summary>Newer ones too, where they can be had; the tests that want them skip themselves elsewhere.</summary>
    private async Task<bool> HaveServersAsync(CancellationToken cancellationToken)
    {
        string[] files = ["redis-server", "redis-cli", "nutcracker", "haproxy", "/usr/lib/redis/modules/redisearch.so"];
        string[] packages = ["redis-server", "redis-tools", "nutcracker", "haproxy", "redis-redisearch"];
        if (!files.All(IsOnPath)
            && await LabScripts.RunAsync("packages.sh", packages, console.WriteLine, cancellationToken)
                != ExitCodes.Done)
        {
            return false;
        }

        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess || !IsOnPath("apt-get"))
            return true;
        var lines = new List<string>();
        if (await LabScripts.RunAsync("servers.sh", ["get"], lines.Add, cancellationToken) != ExitCodes.Done)
        {
            lines.ForEach(console.WriteLine);
            console.WriteLine("redis: no newer servers, so the tests with Redis 8 and Valkey 9 are skipped");
        }

        return true;
    }

    /// <summary>Or there, when the whole path is given.</summary>
    private static bool IsOnPath(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Any(folder => File.Exists(Path.Combine(folder, program)));
}
