using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Cli.Status;

/// <summary>Asks a pool's shards for their state and for the ring that may be served.</summary>
internal static class PoolStatusReader
{
    public static async Task<PoolStatus> ReadAsync(
        DeployedTopology<PoolSpec> pool, CancellationToken cancellationToken)
    {
        var spec = pool.Spec;
        var location = pool.Pods;
        await using var client = await location.ConnectAsync(cancellationToken);
        var (proxies, ready) = await ServerAnswers.PodsAsync(
            client, location.Namespace, spec.Proxies, cancellationToken);
        var connector = new PodConnector(client, location.Namespace);
        await using var masters = new ShardMasters(connector, pool.Access, spec.Members);
        await using var nodes = new ClusterConnections(masters, pool.Access);
        var answers = await Task.WhenAll(spec.Ring.Servers.Select((server, index) => ServerAnswers.QueryAsync(
            nodes, new Member(server.Name, index, 0, server.Host, server.Port), cancellationToken)));
        return BuildStatus(spec, ready.Count, proxies.Count, answers);
    }

    /// <summary>The status from the answers, one for each declared shard.</summary>
    public static PoolStatus BuildStatus(
        PoolSpec spec, int proxiesReady, int proxies, IReadOnlyList<ServerAnswers> answers)
    {
        var fences = answers.Select(answer => RingFenceText.Read(spec.Ring.Name, answer.Fence)).ToList();
        // A server may have restarted with an old snapshot, so the highest generation counts.
        var fence = fences.OfType<RingFence>().MaxBy(shardFence => shardFence.Generation);
        var ring = new KeyRing(spec.Ring);
        var shares = ring.Servers.Zip(RingShares.Compute(ring))
            .ToDictionary(pair => pair.First.Name, pair => pair.Second);
        ImmutableArray<ShardStatus> shards =
        [
            .. spec.Ring.Servers.Select((server, index) => Shard(
                server, shares[server.Name], answers[index], fences[index], fence)),
        ];
        ImmutableArray<string> findings = [.. Findings(spec, fence, proxiesReady, proxies)];
        return new PoolStatus(
            spec.Name, findings.IsEmpty && shards.All(shard => shard.State == "ok"), proxiesReady, proxies,
            fence?.Generation, fence is null ? null : !fence.IsClosed, shards, findings);
    }

    private static ShardStatus Shard(
        RingServer server, double share, ServerAnswers answers, RingFence? shardFence, RingFence? fence)
    {
        var state = StateOf(answers, shardFence, fence);
        return new ShardStatus(
            server.Name, server.Weight, Math.Round(100 * share, 1), answers.Info?.KeyCount,
            answers.Info?.Number("used_memory"), answers.Persistence.Text, state);
    }

    private static string StateOf(ServerAnswers answers, RingFence? shardFence, RingFence? newestFence)
    {
        if (answers.Failure.Length > 0)
            return answers.Failure;
        if (!answers.Persistence.Ok)
            return answers.Persistence.Text;
        var isBehind = newestFence is not null && shardFence?.Generation != newestFence.Generation;
        return isBehind ? $"has generation {shardFence?.Generation ?? 0}" : "ok";
    }

    private static IEnumerable<string> Findings(PoolSpec spec, RingFence? fence, int proxiesReady, int proxies)
    {
        if (proxiesReady < proxies || proxies == 0)
        {
            yield return string.Create(
                CultureInfo.InvariantCulture, $"{proxiesReady} of {proxies} proxies of {spec.Name} serve");
        }

        if (fence is null)
            yield break;
        if (fence.IsClosed)
            yield return $"{spec.Name} is closed while keys move. If nobody moves them, run up again: it continues";
        else if (fence.Other is not null)
            yield return $"{spec.Name} is between two rings. If nobody moves its keys, run up again: it continues";
        else if (!RingChangePlanner.Same(fence.Ring, spec.Ring))
            yield return $"{spec.Name} serves another ring than the state has. Run up again";
    }
}
