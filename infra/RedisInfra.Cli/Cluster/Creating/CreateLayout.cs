using System.Collections.Immutable;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Cli.Cluster.Creating;

/// <summary>
/// Assigns masters and replicas: the members of a shard on different hosts where possible, otherwise in the order of
/// the nodes.
/// </summary>
internal static class CreateLayout
{
    /// <summary>The shards; null when findings have the reason.</summary>
    public static DesiredCluster? Create(ImmutableArray<ServerAddress> nodes, int replicas, Findings findings)
    {
        var size = replicas + 1;
        if (nodes.Length < DesiredCluster.MinShards * size || nodes.Length % size != 0
            || nodes.Length > DesiredCluster.MaxMembers)
        {
            var least = DesiredCluster.MinShards * size;
            findings.Invalid(
                "--nodes",
                $"{nodes.Length} servers can't form a cluster with shards of {size}. A cluster needs 3 or more shards "
                    + $"of the same size, and has at most {DesiredCluster.MaxMembers} members.",
                $"Name {least}, {least + size}, {least + (2 * size)} … servers, or change --replicas.");
            return null;
        }

        var shards = Spread(nodes, nodes.Length / size, replicas);
        return DesiredCluster.Create($"{nodes[0]}", shards.SelectMany((shard, s) => shard.Select(
            (node, i) => new Member($"{node}", s, i, node.Host, node.Port) { Location = node.Host })));
    }

    private static List<List<ServerAddress>> Spread(ImmutableArray<ServerAddress> nodes, int masters, int replicas)
    {
        // Takes one node of each host in turn, so that masters are spread over as many hosts as possible.
        var turns = nodes.Select((node, i) => (node, i, turn: nodes.Take(i).Count(other => other.Host == node.Host)))
            .OrderBy(entry => entry.turn).ThenBy(entry => entry.i).Select(entry => entry.node).ToList();
        var shards = turns.Take(masters).Select(master => new List<ServerAddress> { master }).ToList();
        var left = nodes.Except(turns.Take(masters)).ToList();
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

        while (SwapOne(shards))
        {
            // Each swap reduces the number of members that share a host with their own shard.
        }

        return shards;
    }

    /// <summary>
    /// Exchanges two replicas of different shards if fewer members then share a host with their own shard.
    /// </summary>
    private static bool SwapOne(List<List<ServerAddress>> shards)
    {
        foreach (var one in shards.Where(shard => Doubled(shard) > 0))
        {
            foreach (var other in shards.Where(shard => shard != one))
            {
                for (var i = 1; i < one.Count; i++)
                {
                    for (var j = 1; j < other.Count; j++)
                    {
                        var before = Doubled(one) + Doubled(other);
                        (one[i], other[j]) = (other[j], one[i]);
                        if (Doubled(one) + Doubled(other) < before)
                            return true;

                        (one[i], other[j]) = (other[j], one[i]);
                    }
                }
            }
        }

        return false;
    }

    private static int Doubled(List<ServerAddress> shard) =>
        shard.Count - shard.Select(node => node.Host).Distinct(StringComparer.OrdinalIgnoreCase).Count();
}
