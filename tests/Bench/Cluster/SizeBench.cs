using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Bench.Cluster;

/// <summary>Forms a cluster, grows it by a quarter, checks and shrinks it. The servers count what they get.</summary>
internal static class SizeBench
{
    /// <summary>What servers send to one another in a MIGRATE.</summary>
    private static readonly string[] s_ofServers = ["restore-asking", "select"];

    public static string[] Columns => ["masters", "step", "s", "commands", "connections", "peak memory"];

    public static async Task<List<string[]>> RunAsync(
        SlotBenchOptions options, int masters, CancellationToken cancellationToken)
    {
        var all = masters + (masters / 4);
        await using var servers = await LoopbackServers.StartAsync(ServerBuild.System, all, 0, cancellationToken);
        await using var nodes = new ClusterConnections(new DirectConnector(), new ClusterAccess());
        var cluster = new BenchCluster(nodes, servers.Members, options.Keys);
        var rows = new List<string[]>();
        var shards = ClusterStep.ShardsOf(servers.Members).ToList();

        await MeasureAsync("form", new(ClusterAction.Form, shards[..masters]));
        await cluster.FillAsync(masters, cancellationToken);
        await cluster.FormAsync(all, cancellationToken);
        await MeasureAsync($"grow to {all}", new(ClusterAction.Rebalance, shards));
        await cluster.VerifyAsync(all, cancellationToken);
        await MeasureAsync("check", new(ClusterAction.Verify, shards));
        await MeasureAsync("shrink", new(ClusterAction.Drain, shards[..masters]) { Leaving = shards[masters..] });
        await cluster.VerifyAsync(masters, cancellationToken);
        return rows;

        async Task MeasureAsync(string name, ClusterStep step)
        {
            await Task.WhenAll(servers.Members.Select(member => AskAsync(member, "CONFIG", "RESETSTAT")));
            var run = await MeasuredProcess.SucceedAsync(step.Command(options.Build), cancellationToken);
            var infos = await Task.WhenAll(servers.Members.Select(member => AskAsync(member, "INFO", "everything")));
            rows.Add(
            [
                $"{masters}", name, $"{run.Elapsed.TotalSeconds:0.0}", Amounts.Count(infos.Sum(CommandsIn)),
                Amounts.Count(infos.Sum(info => info.Number("total_connections_received"))),
                Amounts.Bytes(run.PeakBytes),
            ]);
            options.Say(string.Join("  ", rows[^1]));
        }

        async Task<InfoText> AskAsync(Member member, params string[] words) =>
            InfoText.Parse((await nodes.ExecuteAsync(member, [RespCommand.Create(words)], cancellationToken))[0].Text);
    }

    /// <summary>Without the command that has reset the count.</summary>
    private static long CommandsIn(InfoText info) =>
        info.Number("total_commands_processed") - 1 - s_ofServers.Sum(info.Calls);
}
