using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster;

/// <summary>Builds the request for moving slots: the masters that leave, and each shard's weight.</summary>
internal static class ShardChoice
{
    /// <summary>The request; null when findings have the reason.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="weights">The weights, by node.</param>
    /// <param name="leaving">A node of each shard to empty: a master may have become a replica since.</param>
    /// <param name="findings">Receives names that match no node.</param>
    public static RebalanceRequest? Request(
        DiscoveredCluster cluster, ImmutableArray<(string Node, int Weight)> weights, ImmutableArray<string> leaving,
        Findings findings)
    {
        var goes = leaving.Select(text => One(cluster, "--leaving", text, findings)).OfType<Member>()
            .Select(member => member.Shard).ToHashSet();
        var byShard = new Dictionary<int, int>();
        foreach (var (node, weight) in weights)
        {
            if (One(cluster, "--weights", node, findings) is not { } member)
                continue;

            if (goes.Contains(member.Shard))
            {
                findings.Mismatch(
                    "--weights", $"{node} is also given in --leaving, and a member that leaves gets no slots.",
                    "Remove the member from one of the two options.");
            }
            else if (!byShard.TryAdd(member.Shard, weight) && byShard[member.Shard] != weight)
            {
                findings.Invalid("--weights", $"The shard of {node} has two weights.", "Give each shard one weight.");
            }
        }

        var stay = cluster.Shards.Where(shard => !goes.Contains(shard.Key)).ToList();
        if (stay.Count < DesiredCluster.MinShards)
        {
            var option = goes.Count > 0 ? "--leaving" : "--nodes";
            findings.Add(CommandLineErrors.TooFewMasters.At(
                option, $"{Amounts.Count(stay.Count, "master")} would remain."));
            return null;
        }

        // Shards are numbered without gaps: those that leave come after those that stay.
        var desired = DesiredCluster.Create(cluster.Name, stay.SelectMany((shard, i) => shard.Select(
            member => member with { Shard = i })));
        var left = cluster.Shards.Where(shard => goes.Contains(shard.Key)).SelectMany((shard, i) => shard.Select(
            member => member with { Shard = stay.Count + i }));
        return new RebalanceRequest(desired.WithWeights(
            [.. stay.Select(shard => byShard.GetValueOrDefault(shard.Key, 1))]))
        {
            Leaving = [.. left],
        };
    }

    /// <summary>The member that a text matches, if it is exactly one.</summary>
    private static Member? One(DiscoveredCluster cluster, string option, string text, Findings findings)
    {
        var found = cluster.Find(text);
        if (found.Length == 1)
            return found[0];

        findings.Add(Unfit(cluster, option, text, found.Length));
        return null;
    }

    /// <summary>The finding about a text that matches no node, or more than one.</summary>
    public static Diagnostic Unfit(DiscoveredCluster cluster, string option, string text, int count)
    {
        if (count > 0)
        {
            return CommandLineErrors.InvalidOption.At(
                option, $"The ids of {count} members begin with \"{text}\".", remedy: "Give more digits.");
        }

        var masters = string.Join(", ", cluster.Shards.Select(shard => shard.First().Name));
        return CommandLineErrors.InvalidOption.At(
            option, $"No member of the cluster has the address or id \"{text}\".",
            remedy: $"Name one of its members. Its masters are {masters}.");
    }
}
