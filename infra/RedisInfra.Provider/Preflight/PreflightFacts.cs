using RedisInfra.Model.Health.Observed;
using RedisInfra.Provider.Security;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>A node port that a Service holds.</summary>
internal sealed record NodePortFact(int Port, string Namespace, string Service);

/// <summary>An RBAC permission that we don't have.</summary>
internal sealed record MissingPermission(string Verb, string Resource, bool IsClusterWide);

/// <summary>The cluster's answers to the questions of a preflight; null where none was needed or given.</summary>
internal sealed record PreflightFacts
{
    /// <summary>The kubeconfig's context that was asked.</summary>
    public string Context { get; init; } = "";

    /// <summary>The time of the check.</summary>
    public DateTimeOffset Now { get; init; }

    /// <summary>The phase of the namespace; "" if it doesn't exist.</summary>
    public string? Namespace { get; init; }

    /// <summary>
    /// The DNS domain of the cluster's pods; "" if its kubelets have none. Few users may query a kubelet, so a missing
    /// answer isn't reported: a member that has lost contact with its Redis Cluster finds the other members without the
    /// domain.
    /// </summary>
    public string? ClusterDomain { get; init; }

    public IReadOnlyList<ObservedNode>? Nodes { get; init; }

    public IReadOnlyList<StorageClassFact>? StorageClasses { get; init; }

    /// <summary>
    /// The storage class names of the existing PersistentVolumes; "" for a volume without a class. A PVC binds to such
    /// a volume even if no StorageClass has that name. Only read if a needed StorageClass is missing.
    /// </summary>
    public IReadOnlyList<string>? VolumeClasses { get; init; }

    public IReadOnlyList<NodePortFact>? NodePorts { get; init; }

    /// <summary>The declared Secrets with certificates.</summary>
    public IReadOnlyList<CertificateFact>? Certificates { get; init; }

    /// <summary>The version of Kubernetes, such as v1.34.1-eks.</summary>
    public string? Version { get; init; }

    public IReadOnlyList<MissingPermission>? MissingPermissions { get; init; }

    /// <summary>The checks that couldn't be made, with the reasons.</summary>
    public IReadOnlyList<(string What, string Why)> Gaps { get; init; } = [];
}
