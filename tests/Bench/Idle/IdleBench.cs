using System.Globalization;
using RedisInfra.Cli.Common;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Bench.Idle;

/// <summary>Deploys pods to a namespace of their own, measures what the machine does, and removes them.</summary>
internal sealed class IdleBench(TimeSpan time)
{
    private const string Private = "Private_Dirty:";
    private const string BootId = "/proc/sys/kernel/random/boot_id";

    /// <summary>One at a time: two runs would measure each other.</summary>
    private const string Namespace = "redisinfra-bench-idle";

    /// <summary>So long after pods came or went the machine still works on that.</summary>
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(30);

    /// <summary>Whether the cluster's only node is this machine.</summary>
    public static async Task<bool> IsHereAsync(CancellationToken cancellationToken) =>
        File.Exists(BootId) && (await File.ReadAllTextAsync(BootId, cancellationToken)).Trim() == await KubectlAsync(
            ["get", "nodes", "-o", "jsonpath={.items[0].status.nodeInfo.bootID}"], cancellationToken);

    public async Task<IdleCost> MeasureAsync(IdleKind kind, CancellationToken cancellationToken)
    {
        var without = await WatchAsync(cancellationToken);
        await KubectlAsync(["create", "namespace", Namespace], cancellationToken);
        try
        {
            await DeployAsync(kind, cancellationToken);
            var with = await WatchAsync(cancellationToken);
            var pods = await KubectlAsync(["get", "pods", "-n", Namespace, "-o", "name"], cancellationToken);
            return new IdleCost(kind.Name, pods.Split('\n').Length, without, with) { AgentBytes = AgentBytes() };
        }
        finally
        {
            // Whatever happened. Without the first, members would hand over to one another for minutes.
            await KubectlAsync(
                ["delete", "statefulset,deployment,pod", "-n", Namespace, "--all", "--now"], CancellationToken.None);
            await KubectlAsync(["delete", "namespace", Namespace], CancellationToken.None);
        }
    }

    /// <summary>The runtime's files are shared by all agents of a node, so they don't count.</summary>
    private static long? AgentBytes() => (
        from folder in Directory.EnumerateDirectories("/proc")
        where Read($"{folder}/cmdline").Contains($"{PodLayout.AgentFolder}/{PodLayout.AgentProgram}")
        from line in Read($"{folder}/smaps_rollup").Split('\n')
        where line.StartsWith(Private, StringComparison.Ordinal)
        select (long?)(1024 * long.Parse(line[Private.Length..^"kB".Length], CultureInfo.InvariantCulture))).Max();

    private static string Read(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        catch (IOException)
        {
            return ""; // It isn't a process, or it has just ended.
        }
    }

    private async Task<MachineWork> WatchAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(s_settling, cancellationToken);
        return await MachineWork.WatchAsync(time, cancellationToken);
    }

    private async Task DeployAsync(IdleKind kind, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("redisinfra-bench-").FullName;
        try
        {
            if (kind.Deployment.Length > 0)
            {
                await UpAsync(kind, folder, cancellationToken);
                return;
            }

            var file = Path.Combine(folder, "plain.yaml");
            await File.WriteAllTextAsync(file, kind.ToManifest(Images.Redis), cancellationToken);
            await KubectlAsync(["apply", "-n", Namespace, "-f", file], cancellationToken);
            await KubectlAsync(
                ["rollout", "status", "deployment/idle", "-n", Namespace, "--timeout", "5m"], cancellationToken);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>As a user does it: a project, a stack file, <c>up</c>. The state goes with the folder.</summary>
    private static async Task UpAsync(IdleKind kind, string folder, CancellationToken cancellationToken)
    {
        await File.WriteAllTextAsync(
            Path.Combine(folder, "Pulumi.yaml"), "name: redis-infra\nruntime: dotnet\n", cancellationToken);
        await File.WriteAllTextAsync(
            Path.Combine(folder, "Pulumi.idle.yaml"), kind.ToStack(Namespace), cancellationToken);
        Environment.SetEnvironmentVariable("PULUMI_BACKEND_URL", $"file://{folder}");
        Environment.SetEnvironmentVariable("PULUMI_CONFIG_PASSPHRASE", "idle");
        string[] up = ["up", "--cwd", folder, "--stack", "idle", "--yes", "--skip-preview"];
        await RunAsync(Path.Combine(Repository.Root, "redisinfra"), up, cancellationToken);
    }

    private static Task<string> KubectlAsync(string[] arguments, CancellationToken cancellationToken) =>
        RunAsync("kubectl", arguments, cancellationToken);

    private static async Task<string> RunAsync(
        string program, string[] arguments, CancellationToken cancellationToken)
    {
        var lines = new List<string>();
        var exit = await Child.RunAsync(program, arguments, lines.Add, cancellationToken);
        var output = string.Join('\n', lines);
        return exit == ExitCodes.Done
            ? output
            : throw new IOException($"{program} {string.Join(' ', arguments)} failed: {output}");
    }
}
