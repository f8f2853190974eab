using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Provider.Shared;

/// <summary>What decides whether the scheduler may use a node.</summary>
/// <param name="IsSchedulable">False if the node is cordoned.</param>
/// <param name="Taints">The taints that keep away pods that don't tolerate them.</param>
internal sealed record NodeFact(
    string Name, bool IsSchedulable, ImmutableDictionary<string, string> Labels, ImmutableArray<TaintFact> Taints)
{
    public static NodeFact From(V1Node node)
    {
        var taints = (node.Spec?.Taints ?? [])
            .Where(taint => taint.Effect != "PreferNoSchedule")
            .Select(taint => new TaintFact(taint.Key ?? "", taint.Value ?? "", taint.Effect ?? ""));
        var labels = node.Labels().OrEmpty().ToImmutableDictionary(StringComparer.Ordinal);
        return new(node.Name(), IsSchedulable: node.Spec?.Unschedulable != true, labels, [.. taints]);
    }

    public bool Accepts(SpreadNeed pods)
    {
        var toleratesAllTaints = Taints.All(taint => pods.Tolerations.Any(taint.IsToleratedBy));
        return IsSchedulable && IsSelectedBy(pods) && toleratesAllTaints;
    }

    public bool IsSelectedBy(SpreadNeed pods) =>
        pods.NodeSelector.All(label => Labels.GetValueOrDefault(label.Key) == label.Value);
}

internal sealed record TaintFact(string Key, string Value, string Effect)
{
    /// <summary>A field that the toleration leaves out matches every taint.</summary>
    public bool IsToleratedBy(PodToleration toleration)
    {
        var matchesKey = toleration.Key == "" || toleration.Key == Key;
        var matchesValue = toleration.Value is null || toleration.Value == Value;
        var matchesEffect = toleration.Effect is null || toleration.Effect == Effect;
        return matchesKey && matchesValue && matchesEffect;
    }
}
