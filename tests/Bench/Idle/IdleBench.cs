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
        await Task.Delay(s_settling, cancellationToken);
        var without = await MachineWork.WatchAsync(time, cancellationToken);
        await KubectlAsync(["create", "namespace", Namespace], cancellationToken);
        try
        {
            await DeployAsync(kind, cancellationToken);
            await Task.Delay(s_settling, cancellationToken);
            var before = ServerTimes();
            var with = await MachineWork.WatchAsync(time, cancellationToken);
            var after = ServerTimes();
            var pods = await KubectlAsync(["get", "pods", "-n", Namespace, "-o", "name"], cancellationToken);
            return new IdleCost(kind.Name, pods.Split('\n').Length, without, with)
            {
                AgentBytes = AgentBytes(),
                AgentShare = after.Servers > before.Servers && after.Agents > before.Agents
                    ? (after.Agents - before.Agents) / (after.Servers - before.Servers)
                    : null,
            };
        }
        finally
        {
            // Whatever happened. Without the first, members would switch over to one another for minutes.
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

    /// <summary>The CPU time of all Redis servers with data, and of their agents, in clock ticks.</summary>
    private static (double Agents, double Servers) ServerTimes()
    {
        string[] kinds = ["server", "member", "cluster"];
        return (
            TicksOf(command => kinds.Any(kind => command.Contains($"{PodLayout.AgentProgram}\0{kind}\0"))),
            TicksOf(command => command.Split(' ')[0].EndsWith("redis-server") && !command.Contains("sentinel")));

        // After the name of the process, the user time is the 12th field, and the system time the 13th.
        static double TicksOf(Func<string, bool> matches) => (
            from folder in Directory.EnumerateDirectories("/proc")
            where matches(Read($"{folder}/cmdline"))
            from field in Read($"{folder}/stat").Split(") ")[^1].Split(' ').Skip(11).Take(2)
            select double.Parse(field, CultureInfo.InvariantCulture)).Sum();
    }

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
