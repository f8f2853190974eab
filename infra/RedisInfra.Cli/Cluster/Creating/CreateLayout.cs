using System.Collections.Immutable;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Cli.Cluster.Creating;

/// <summary>
/// Assigns masters and replicas: the members of a shard on different hosts where possible, otherwise in the order of
/// the addresses.
/// </summary>
internal static class CreateLayout
{
    /// <summary>The cluster; null if it is impossible. The reason is then added to the findings.</summary>
    public static DesiredCluster? Create(ImmutableArray<ServerAddress> nodes, int replicas, Findings findings)
    {
        var size = replicas + 1;
        var minServers = DesiredCluster.MinShards * size;
        var isInRange = nodes.Length >= minServers && nodes.Length <= DesiredCluster.MaxMembers;
        if (!isInRange || nodes.Length % size != 0)
        {
            findings.Invalid(
                "--nodes",
                $"{nodes.Length} servers can't form a cluster with shards of {size}. A cluster needs 3 or more shards "
                    + $"of the same size, and has at most {DesiredCluster.MaxMembers} members.",
                $"Name {minServers}, {minServers + size}, {minServers + (2 * size)} … servers, "
                    + "or change --replicas.");
            return null;
        }

        var shards = Spread(nodes, nodes.Length / size, replicas);
        var members = shards.SelectMany((servers, shard) => servers.Select((server, index) =>
            new Member($"{server}", shard, index, server.Host, server.Port)));
        return DesiredCluster.Create($"{nodes[0]}", members);
    }

    private static List<List<ServerAddress>> Spread(ImmutableArray<ServerAddress> nodes, int masters, int replicas)
    {
        // Takes one server of each host in turn, so that masters are spread over as many hosts as possible.
        var chosenMasters = nodes.Index()
            .OrderBy(server => nodes.Take(server.Index).Count(earlier => earlier.Host == server.Item.Host))
            .Select(server => server.Item)
            .Take(masters)
            .ToList();
        var shards = chosenMasters.Select(master => new List<ServerAddress> { master }).ToList();
        var left = nodes.Except(chosenMasters).ToList();
        for (var i = 0; i < replicas; i++)
        {
            foreach (var shard in shards)
            {
                var next = left.OrderBy(node => shard.Count(other => other.Host == node.Host))
                    .ThenByDescending(node => left.Count(other => other.Host == node.Host)).First();
                shard.Add(next);
                left.Remove(next);
            }
        }

        while (TrySwapReplicas(shards))
        {
            // Each swap reduces the number of members that share a host with their own shard.
        }

        return shards;
    }

    /// <summary>
    /// Exchanges two replicas of different shards if fewer members then share a host with their own shard.
    /// </summary>
    private static bool TrySwapReplicas(List<List<ServerAddress>> shards)
    {
        foreach (var crowded in shards.Where(shard => CountColocated(shard) > 0))
        {
            foreach (var other in shards.Where(shard => shard != crowded))
            {
                if (TrySwapReplicas(crowded, other))
                    return true;
            }
        }

        return false;
    }

    private static bool TrySwapReplicas(List<ServerAddress> first, List<ServerAddress> second)
    {
        var before = CountColocated(first) + CountColocated(second);
        for (var i = 1; i < first.Count; i++)
        {
            for (var j = 1; j < second.Count; j++)
            {
                Swap(i, j);
                if (CountColocated(first) + CountColocated(second) < before)
                    return true;

                Swap(i, j);
            }
        }

        return false;

        void Swap(int i, int j) => (first[i], second[j]) = (second[j], first[i]);
    }

    /// <summary>The number of members that are on the host of an earlier member of the shard.</summary>
    private static int CountColocated(List<ServerAddress> shard) =>
        shard.Count - shard.Select(node => node.Host).Distinct(StringComparer.OrdinalIgnoreCase).Count();
}
