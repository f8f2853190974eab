using System.Diagnostics;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Tests;

namespace RedisInfra.Bench.Cluster;

/// <summary>
/// Moves slots to new masters under a steady client, with ours and with the servers' own tool in turn. Each run has
/// new servers with the same keys, and the time is that of the whole process.
/// </summary>
internal sealed class MoveBench(SlotBenchOptions options, ServerBuild build, int before, int after)
{
    public async Task<Comparison> RunAsync(CancellationToken cancellationToken)
    {
        await build.InstallAsync(cancellationToken);
        string[] bestMode = build.Name == TestServers.Valkey91
            ? ["--cluster-use-atomic-slot-migration"] : ["--cluster-pipeline", "1000"];
        var result = new Comparison([], []);
        for (var run = 0; run < options.Runs; run++)
        {
            result.Ours.Add(await MeasureAsync(
                all => new ClusterStep(ClusterAction.Rebalance, ClusterStep.ShardsOf(all)).Command(options.Build),
                cancellationToken));
            result.Theirs.Add(await MeasureAsync(
                all => build.Cli(
                    ["--cluster", "rebalance", all[0].Endpoint, "--cluster-use-empty-masters", .. bestMode]),
                cancellationToken));
            options.Say($"  ours: {result.Ours[^1]}; theirs: {result.Theirs[^1]}");
        }
        return result;
    }

    private async Task<Sample> MeasureAsync(
        Func<IReadOnlyList<Member>, ProcessStartInfo> mover, CancellationToken cancellationToken)
    {
        await using var servers = await LoopbackServers.StartAsync(build, after, replicas: 0, cancellationToken);
        await using var nodes = new ClusterConnections(new DirectConnector(), new ClusterAccess());
        var cluster = new BenchCluster(nodes, servers.Members, options.Keys);
        await cluster.FormAsync(before, cancellationToken);
        await cluster.FillAsync(before, cancellationToken);
        await cluster.FormAsync(after, cancellationToken);

        // Otherwise the garbage of loading the keys is collected while the client is measured.
        GC.Collect();
        using var client = new SteadyClient(servers.Members.Select(member => member.Port));
        var sample = await client.MeasureAsync(mover(servers.Members), cancellationToken);
        await cluster.VerifyAsync(after, cancellationToken);
        return sample;
    }
}
