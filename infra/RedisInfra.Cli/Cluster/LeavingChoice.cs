using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster;

/// <summary>Finds the nodes that should leave a cluster.</summary>
internal static class LeavingChoice
{
    /// <summary>The request; null when findings have the reason.</summary>
    /// <param name="session">The cluster.</param>
    /// <param name="names">Addresses, or first digits of ids.</param>
    /// <param name="findings">Receives names that match no node.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public static async Task<RemovalRequest?> RequestAsync(
        ClusterSession session, ImmutableArray<string> names, Findings findings, CancellationToken cancellationToken)
    {
        var cluster = session.Cluster;
        var leaving = new HashSet<string>(StringComparer.Ordinal);
        var outside = new List<Member>();
        foreach (var name in names)
        {
            var found = cluster.Find(name);
            if (found.Length == 1)
            {
                leaving.UnionWith(WithShard(cluster, found[0]).Select(member => member.Name));
            }
            else if (found.IsEmpty && await LeftAsync(session, name, outside.Count, cancellationToken) is { } left)
            {
                outside.Add(left);
                leaving.Add(left.Name);
            }
            else
            {
                findings.Add(ShardChoice.Unfit(cluster, "--leaving", name, found.Length));
            }
        }

        var masters = cluster.Shards.Count(shard => shard.Any(member => !leaving.Contains(member.Name)));
        if (masters < DesiredCluster.MinShards)
        {
            findings.Add(CommandLineErrors.TooFewMasters.At(
                "--leaving", $"{Amounts.Count(masters, "master")} would remain."));
            return null;
        }

        return RemovalRequest.Create(cluster.Name, cluster.Members.Concat(outside), leaving);
    }

    private static IEnumerable<Member> WithShard(DiscoveredCluster cluster, Member member) =>
        cluster.Observed.ViewOf(member) is { Self.IsReplica: true } ? [member]
            : cluster.Members.Where(other => other.Shard == member.Shard);

    /// <summary>
    /// A node that an earlier run made the others forget, but didn't reset: it has no keys, and knows only nodes of
    /// this cluster, or none.
    /// </summary>
    private static async Task<Member?> LeftAsync(
        ClusterSession session, string name, int number, CancellationToken cancellationToken)
    {
        if (!ServerAddress.TryParse(name, out var address))
            return null;

        var shards = session.Cluster.Shards.Count();
        var member = new Member($"{address}", shards + number, 0, address.Host, address.Port);
        if (await session.Nodes.ObserveAsync(member, cancellationToken) is not NodeView.Live view)
            return null;

        var ids = session.Cluster.Observed.Live.Select(other => other.Self.Id).ToHashSet();
        return view.KeyCount == 0 && view.Peers.All(peer => ids.Contains(peer.Id)) ? member : null;
    }
}
