using System.Diagnostics;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Takeover;
using RedisInfra.Cli.Common;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Bench.Takeover;

/// <summary>A single server becomes a Redis Cluster of three masters, while a client writes to it.</summary>
internal sealed class TakeoverBench(ServerBuild build, CancellationToken token)
{
    private const int Shards = 3, ValueBytes = 100;

    /// <summary>The whole takeover, as the provider does it.</summary>
    public static Task<string?> CopyAsync(string source, string target, CancellationToken token) => new TakeoverRun(
        new LocalSite(new("") { Nodes = [target] }),
        new("") { Nodes = [source], AllowClientChanges = true, Target = new() { Topology = BackupTopology.Cluster } },
        TimeProvider.System).RunAsync(token);

    /// <returns>The process, and the p99 of the client in ms before it and while it ran.</returns>
    public async Task<(MeasuredProcess Run, double Before, double During)> RunAsync(int keys, bool isOurs)
    {
        await using var nodes = new ClusterConnections(new DirectConnector(), new ClusterAccess());
        await using var old = await LoopbackServers.StartSinglesAsync(build, 1, token);
        await using var cluster = await LoopbackServers.StartAsync(build, Shards, replicas: 0, token);
        await MeasuredProcess.SucceedAsync(
            build.Cli(["--cluster", "create", .. cluster.Endpoints, "--cluster-yes"]), token);
        var (source, data) = (old.Members[0], new KeyLoader(nodes, keys, ValueBytes) { IsRandom = true });
        await data.LoadAsync([(source, SlotSet.All)], token);
        var before = await P99Async(nodes, source, Task.Delay(TimeSpan.FromSeconds(3), token));

        var (from, to) = (source.Endpoint, cluster.Members[0].Endpoint);
        var running = MeasuredProcess.SucceedAsync(
            isOurs
                ? new(DotNet.Program, [$"{AppContext.BaseDirectory}Bench.dll", "bench", "takeover", "--copy", from, to])
                : build.Cli(["--cluster", "import", to, "--cluster-from", from, "--cluster-copy"]),
            token);
        var during = await P99Async(nodes, source, running);
        var run = await running;
        var ranges = (await nodes.ExecuteAsync(cluster.Members[0], [RespCommand.Create("CLUSTER", "SLOTS")], token))[0];
        List<(Member, SlotSet)> owners =
        [
            .. from range in ranges.Items
               let master = cluster.Members.Single(member => member.Port == range.Items[2].Items[1].Integer)
               select (master, SlotSet.Parse($"{range.Items[0]}-{range.Items[1]}")),
        ];
        return await data.CountWrongAsync(owners, token) == 0 ? (run, before, during)
            : throw new InvalidOperationException("keys are missing or wrong");
    }

    /// <summary>One write at a time, with a pause of 1 ms, until the work ends or the server is switched off.</summary>
    private async Task<double> P99Async(ClusterConnections nodes, Member server, Task work)
    {
        var waits = new List<double>();
        try
        {
            for (; !work.IsCompleted; await Task.Delay(1, token))
            {
                var start = Stopwatch.GetTimestamp();
                await nodes.ExecuteAsync(server, [RespCommand.Create("INCR", $"counter:{waits.Count % 500}")], token);
                waits.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            }
        }
        catch (Exception closed) when (closed.IsRequestFailure())
        {
            // The switch has come.
        }

        return waits.Order().ElementAt(waits.Count * 99 / 100);
    }
}
