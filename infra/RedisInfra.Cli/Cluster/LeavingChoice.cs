using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster;

/// <summary>Finds the members that should leave a cluster.</summary>
internal static class LeavingChoice
{
    /// <exception cref="DiagnosticException">All reasons why the request is impossible.</exception>
    /// <param name="names">Addresses, or the first digits of ids.</param>
    public static async Task<RemovalRequest> RequestAsync(
        ClusterSession session, ImmutableArray<string> names, CancellationToken cancellationToken)
    {
        var findings = new Findings();
        var cluster = session.Cluster;
        var leaving = new HashSet<string>(StringComparer.Ordinal);
        var forgotten = new List<Member>();
        foreach (var name in names)
        {
            var matches = cluster.Find(name);
            if (matches.Length == 1)
            {
                leaving.UnionWith(WithShard(cluster, matches[0]).Select(member => member.Name));
            }
            else if (matches.IsEmpty
                && await FindForgottenAsync(session, name, forgotten.Count, cancellationToken) is { } server)
            {
                forgotten.Add(server);
                leaving.Add(server.Name);
            }
            else
            {
                findings.Add(ShardChoice.NoSingleMatch(cluster, "--leaving", name, matches.Length));
            }
        }

        var masters = cluster.Shards.Count(shard => shard.Any(member => !leaving.Contains(member.Name)));
        if (masters < DesiredCluster.MinShards)
        {
            findings.Add(ClusterErrors.TooFewMasters.At(
                "--leaving", $"{Amounts.Count(masters, "master")} would remain."));
        }
        findings.ThrowIfAny();

        return RemovalRequest.Create(cluster.Name, cluster.Members.Concat(forgotten), leaving);
    }

    /// <summary>A replica leaves alone, and a master leaves together with its replicas.</summary>
    private static IEnumerable<Member> WithShard(DiscoveredCluster cluster, Member member)
    {
        if (cluster.Observed.ViewOf(member) is { Self.IsReplica: true })
            return [member];
        return cluster.Members.Where(other => other.Shard == member.Shard);
    }

    /// <summary>
    /// Finds a server that the cluster has forgotten in an earlier run, but that wasn't reset. Such a server has no
    /// keys, and knows no members outside of this cluster. Null if the name isn't the address of such a server.
    /// </summary>
    private static async Task<Member?> FindForgottenAsync(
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
