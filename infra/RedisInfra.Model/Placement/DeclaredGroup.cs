using System.Collections.Immutable;
using System.Text.Json.Serialization;
using RedisInfra.Contract.Placement;

namespace RedisInfra.Model.Placement;

/// <summary>The declared shape of a <see cref="PodGroup"/>, which decides how many nodes or zones it needs.</summary>
/// <param name="Workload">The workload of its pods; null for a cluster, to which all StatefulSets belong.</param>
/// <param name="Shards">The number of parts into which its data is divided.</param>
/// <param name="Copies">The number of pods of each part.</param>
public sealed record DeclaredGroup(GroupKind Kind, string? Workload, int Shards, int Copies)
{
    /// <summary>The StatefulSet of a set's Sentinels.</summary>
    public string? SentinelWorkload { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Sentinels { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Quorum { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int MinReplicasToWrite { get; init; }

    /// <summary>Whether the group has data, and more than one copy of it.</summary>
    public bool HasReplicas => Kind != GroupKind.Proxies && Copies > 1;

    /// <summary>Whether the group survives the loss of any of so many nodes or zones, if it is spread evenly.</summary>
    public bool CanBeSafeIn(int domains)
    {
        var group = SpreadEvenly(domains);
        return group.Domains(FailureDomainKind.Node).All(domain => group.WhatIfFails(domain) is null);
    }

    /// <summary>The group in messages: "4 shards".</summary>
    public override string ToString() => Kind switch
    {
        GroupKind.SentinelSet => $"{Copies} members and {Sentinels} Sentinels",
        GroupKind.Ensemble => $"{Copies} servers",
        GroupKind.Proxies => $"{Copies} proxies",
        _ => $"{Shards} shards",
    };

    private PodGroup SpreadEvenly(int domains)
    {
        return Kind switch
        {
            GroupKind.RedisCluster => new PodGroup.RedisCluster([.. Enumerable.Range(0, Shards).Select(ShardFrom)]),
            // The members begin where the Sentinels end, so the master is in a domain with the fewest Sentinels.
            GroupKind.SentinelSet => new PodGroup.SentinelSet(ShardFrom(Sentinels), PodsFrom(0, Sentinels), Quorum)
            {
                MinReplicasToWrite = MinReplicasToWrite,
            },
            GroupKind.Ensemble => new PodGroup.Ensemble(PodsFrom(0, Copies)),
            GroupKind.Proxies => new PodGroup.Proxies(PodsFrom(0, Copies)),
            _ => new PodGroup.SingleServers(PodsFrom(0, Shards)),
        };

        PlacedShard ShardFrom(int first) => new(PodAt(first), PodsFrom(first + 1, Copies - 1));

        ImmutableArray<PlacedPod> PodsFrom(int first, int count) => [.. Enumerable.Range(first, count).Select(PodAt)];

        PlacedPod PodAt(int position) => new($"{position}", new Place($"{position % domains}", Zone: null));
    }
}

/// <summary>The kinds of <see cref="PodGroup"/>.</summary>
public enum GroupKind
{
    RedisCluster,
    SentinelSet,
    Ensemble,
    SingleServers,
    Proxies,
}
