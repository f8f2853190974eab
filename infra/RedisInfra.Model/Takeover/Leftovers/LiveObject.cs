using RedisInfra.Model.Takeover.Releases;

namespace RedisInfra.Model.Takeover.Leftovers;

/// <summary>An object in the namespace of an old installation, with its relations to other objects.</summary>
public sealed record LiveObject(string ApiVersion, string Namespace, ObjectName Id, string Uid)
{
    /// <summary>Whether it has the labels of any deployment of RedisInfra.</summary>
    public bool IsOurs { get; init; }

    /// <summary>The Helm release that has created it; null if there is none.</summary>
    public (string Namespace, string Name)? Release { get; init; }

    /// <summary>Its first owner. For the pod of a Deployment, this is the Deployment.</summary>
    public ObjectName? Owner { get; init; }

    /// <summary>A controller that manages it without being its owner, such as "Argo CD"; null for none.</summary>
    public string? Controller { get; init; }

    /// <summary>The objects that it needs, such as the Secrets of its pods, or the Role of a RoleBinding.</summary>
    public IReadOnlyList<ObjectName> Uses { get; init; } = [];

    /// <summary>The Secrets for its images. They belong to the namespace rather than to one workload.</summary>
    public IReadOnlyList<ObjectName> PullSecrets { get; init; } = [];

    /// <summary>The subjects of a RoleBinding.</summary>
    public IReadOnlyList<ObjectName> Subjects { get; init; } = [];

    /// <summary>The labels of a pod, or of a workload's pods, each as "key=value".</summary>
    public IReadOnlyList<string> PodLabels { get; init; } = [];

    /// <summary>
    /// The labels by which a Service, a PodDisruptionBudget or a NetworkPolicy selects pods, each as "key=value".
    /// </summary>
    public IReadOnlyList<string> Selector { get; init; } = [];

    internal bool HasPodLabels(IReadOnlyList<string> selector) =>
        selector.Count > 0 && selector.All(PodLabels.Contains);
}
