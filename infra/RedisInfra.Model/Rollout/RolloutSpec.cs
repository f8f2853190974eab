using System.Collections.Immutable;

namespace RedisInfra.Model.Rollout;

/// <summary>StatefulSets whose pods restart in order.</summary>
/// <param name="Deployment">The name of the deployment in messages.</param>
/// <param name="Pods">The label selector of the StatefulSets and their pods.</param>
/// <param name="Workloads">The names of the StatefulSets, in the order in which their pods restart.</param>
/// <param name="MaxUnavailable">The most shards that restart a pod at the same time.</param>
public sealed record RolloutSpec(string Deployment, string Pods, ImmutableArray<string> Workloads, int MaxUnavailable)
{
    /// <summary>The declared number of pods of each StatefulSet, by its name; null without StatefulSets.</summary>
    public IReadOnlyDictionary<string, int>? Sizes { get; init; }

    /// <summary>The pods that move if they share a node or zone needlessly; null if no pod moves.</summary>
    public MovedPods? Moves { get; init; }

    /// <summary>
    /// True if each pod is a shard by itself, without a role; null if the pods of a StatefulSet restart one by one.
    /// </summary>
    public bool? PodsAreShards { get; init; }
}

/// <summary>The kind of pods that a Rollout moves if they share a node or zone needlessly.</summary>
public enum MovedPods
{
    /// <summary>The pods of StatefulSets. Each StatefulSet is spread by itself.</summary>
    Servers,

    /// <summary>The pods of StatefulSets that are the shards of a Redis Cluster, whose masters vote.</summary>
    Shards,

    /// <summary>The pods of a Deployment, which have no data.</summary>
    Proxies,
}
