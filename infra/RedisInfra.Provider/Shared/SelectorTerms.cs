using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Provider.Shared;

/// <summary>Turns a selector into its terms. A pod matches the selector if it meets all of them.</summary>
internal static class SelectorTerms
{
    /// <summary>The terms of the selector of a workload or a PodDisruptionBudget.</summary>
    public static ImmutableArray<LabelRequirement> From(V1LabelSelector? selector)
    {
        var expressions = (selector?.MatchExpressions ?? [])
            .Select(term => new LabelRequirement(term.Key, term.OperatorProperty, [.. term.Values ?? []]));
        return [.. FromLabels(selector?.MatchLabels), .. expressions];
    }

    /// <summary>The terms of a selector that only has labels, such as the selector of a Service.</summary>
    public static ImmutableArray<LabelRequirement> FromLabels(IDictionary<string, string>? labels) =>
        [.. labels.OrEmpty().Select(label => new LabelRequirement(label.Key, "In", [label.Value]))];
}
