using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster;

/// <summary>Builds the request for moving slots: the masters that leave, and each shard's weight.</summary>
internal static class ShardChoice
{
    /// <exception cref="DiagnosticException">All reasons why the request is impossible.</exception>
    /// <param name="weights">The weights, by a member's address or id.</param>
    /// <param name="leaving">Any member of each shard to drain, because a master may have become a replica.</param>
    public static RebalanceRequest Request(
        DiscoveredCluster cluster, ImmutableArray<(string Node, int Weight)> weights, ImmutableArray<string> leaving)
    {
        var findings = new Findings();
        var leavingShards = leaving
            .Select(text => FindMember(cluster, "--leaving", text, findings))
            .OfType<Member>()
            .Select(member => member.Shard)
            .ToHashSet();
        var weightByShard = new Dictionary<int, int>();
        foreach (var (node, weight) in weights)
        {
            if (FindMember(cluster, "--weights", node, findings) is not { } member)
                continue;

            if (leavingShards.Contains(member.Shard))
            {
                findings.Invalid(
                    "--weights", $"{node} is also given in --leaving, and a member that leaves gets no slots.",
                    "Remove the member from one of the two options.");
            }
            else if (!weightByShard.TryAdd(member.Shard, weight) && weightByShard[member.Shard] != weight)
            {
                findings.Invalid("--weights", $"The shard of {node} has two weights.", "Give each shard one weight.");
            }
        }

        var staying = cluster.Shards.Where(shard => !leavingShards.Contains(shard.Key)).ToList();
        if (staying.Count < DesiredCluster.MinShards)
        {
            var option = leavingShards.Count > 0 ? "--leaving" : "--nodes";
            findings.Add(ClusterErrors.TooFewMasters.At(
                option, $"{Amounts.Count(staying.Count, "master")} would remain."));
        }
        findings.ThrowIfAny();

        // Shards are numbered without gaps: those that leave come after those that stay.
        var desired = DesiredCluster.Create(cluster.Name, Renumber(staying, firstShard: 0))
            .WithWeights([.. staying.Select(shard => weightByShard.GetValueOrDefault(shard.Key, 1))]);
        var drained = cluster.Shards.Where(shard => leavingShards.Contains(shard.Key));
        return new RebalanceRequest(desired) { Leaving = [.. Renumber(drained, firstShard: staying.Count)] };
    }

    private static IEnumerable<Member> Renumber(IEnumerable<IEnumerable<Member>> shards, int firstShard)
    {
        return shards.SelectMany((shard, index) => shard.Select(member => member with { Shard = firstShard + index }));
    }

    /// <summary>
    /// The member that an address or id matches. Null, with a finding, if no member or several members match.
    /// </summary>
    private static Member? FindMember(DiscoveredCluster cluster, string option, string text, Findings findings)
    {
        var matches = cluster.Find(text);
        if (matches.Length == 1)
            return matches[0];

        findings.Add(NoSingleMatch(cluster, option, text, matches.Length));
        return null;
    }

    /// <summary>The finding about an address or id that matches no member, or more than one.</summary>
    public static Diagnostic NoSingleMatch(DiscoveredCluster cluster, string option, string text, int count)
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
