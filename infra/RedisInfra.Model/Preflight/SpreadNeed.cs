using System.Collections.Immutable;

namespace RedisInfra.Model.Preflight;

/// <summary>The nodes or zones that pods need to be spread as declared.</summary>
/// <param name="Pods">The pods in messages, such as "members".</param>
/// <param name="Count">The number of pods.</param>
/// <param name="Key">The node label whose values are the topology domains.</param>
public sealed record SpreadNeed(string Pods, int Count, string Key)
{
    /// <summary>
    /// True if pods may share a domain, but no domain may have two pods more than another. False if each pod needs a
    /// domain of its own.
    /// </summary>
    public bool IsEven { get; init; }

    /// <summary>The labels that a node must have.</summary>
    public ImmutableDictionary<string, string> NodeSelector { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The taints that a node may have.</summary>
    public ImmutableArray<PodToleration> Tolerations { get; init; } = [];

    /// <summary>Whether <paramref name="known"/> needs at least as many domains among the same nodes.</summary>
    internal bool IsWithin(SpreadNeed known) =>
        known.Key == Key && known.IsEven == IsEven && known.Count >= Count
        && known.Tolerations.SequenceEqual(Tolerations) && known.NodeSelector.ToHashSet().SetEquals(NodeSelector);
}
