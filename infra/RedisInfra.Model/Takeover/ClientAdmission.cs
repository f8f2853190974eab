using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover;

/// <summary>The clients that the NetworkPolicies of a deployment admit.</summary>
/// <param name="Pods">The admitted pods.</param>
/// <param name="Cidrs">The admitted networks.</param>
public sealed record ClientAdmission(IReadOnlyList<AdmittedPods> Pods, IReadOnlyList<string> Cidrs)
{
    /// <summary>Whether the Service for writes admits everyone. Clients of Sentinels bypass that Service.</summary>
    public bool IsServiceOpen { get; init; }
}

/// <summary>Pods that a NetworkPolicy admits.</summary>
/// <param name="NamespaceLabels">The labels of their namespace; empty for all namespaces.</param>
/// <param name="PodLabels">Their labels; empty for all pods.</param>
public sealed record AdmittedPods(
    IReadOnlyDictionary<string, string> NamespaceLabels, IReadOnlyDictionary<string, string> PodLabels)
{
    /// <summary>The label in which every namespace has its own name.</summary>
    public const string NamespaceNameLabel = "kubernetes.io/metadata.name";

    /// <summary>Whether the name of a pod's namespace isn't enough to decide.</summary>
    public bool NeedsNamespaceLabels => NamespaceLabels.Keys.Any(key => key != NamespaceNameLabel);

    /// <summary>Null if the answer depends on labels of the pod's namespace that aren't known.</summary>
    internal bool? Contains(ClientPod pod)
    {
        var isInNamespace = NamespaceLabels.GetValueOrDefault(NamespaceNameLabel, pod.Namespace) == pod.Namespace;
        if (!isInNamespace || !PodLabels.All(pod.Labels.Contains))
            return false;
        if (!NeedsNamespaceLabels)
            return true;
        return pod.NamespaceLabels is { } labels ? NamespaceLabels.All(labels.Contains) : null;
    }
}
