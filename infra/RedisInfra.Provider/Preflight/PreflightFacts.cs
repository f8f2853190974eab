using System.Diagnostics.CodeAnalysis;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Provider.Security;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Preflight;

/// <summary>An answer of the cluster, or the reason why there is none.</summary>
internal sealed record Answer<T>(T? Value, string? Missing) where T : class
{
    /// <summary>The answer to a question that wasn't asked.</summary>
    public static Answer<T> NotAsked { get; } = new(null, null);

    public bool TryGet([NotNullWhen(true)] out T? value) => (value = Value) is not null;
}

/// <summary>A node port that a Service holds.</summary>
internal sealed record NodePortFact(int Port, string Namespace, string Service);

/// <summary>An RBAC permission that we don't have.</summary>
internal sealed record MissingPermission(string Verb, string Resource, bool IsClusterWide);

/// <summary>The cluster's answers to the questions of a preflight.</summary>
internal sealed record PreflightFacts
{
    /// <summary>The kubeconfig's context that was asked.</summary>
    public string Context { get; init; } = "";

    /// <summary>The time of the check.</summary>
    public DateTimeOffset Now { get; init; }

    /// <summary>The phase of the namespace; "" if it doesn't exist.</summary>
    public Answer<string> Namespace { get; init; } = Answer<string>.NotAsked;

    /// <summary>
    /// Whether the component's Service exists and is managed by RedisInfra, which means that the whole component was
    /// created at some time. Null if that isn't known.
    /// </summary>
    public bool? HasOwnService { get; init; }

    /// <summary>
    /// The DNS domain of the cluster's pods; "" if its kubelets have none. Few users may query a kubelet, so a missing
    /// answer isn't reported: a member that has lost contact with its Redis Cluster finds the other members without the
    /// domain.
    /// </summary>
    public Answer<string> ClusterDomain { get; init; } = Answer<string>.NotAsked;

    public Answer<IReadOnlyList<ObservedNode>> Nodes { get; init; } = Answer<IReadOnlyList<ObservedNode>>.NotAsked;

    public Answer<IReadOnlyList<StorageClassFact>> StorageClasses { get; init; } =
        Answer<IReadOnlyList<StorageClassFact>>.NotAsked;

    /// <summary>
    /// The storage class names of the existing PersistentVolumes; "" for a volume without a class. A PVC binds to such
    /// a volume even if no StorageClass has that name. Only read if a needed StorageClass is missing.
    /// </summary>
    public Answer<IReadOnlyList<string>> VolumeClasses { get; init; } = Answer<IReadOnlyList<string>>.NotAsked;

    public Answer<IReadOnlyList<NodePortFact>> NodePorts { get; init; } = Answer<IReadOnlyList<NodePortFact>>.NotAsked;

    /// <summary>The declared Secrets with certificates.</summary>
    public Answer<IReadOnlyList<CertificateFact>> Certificates { get; init; } =
        Answer<IReadOnlyList<CertificateFact>>.NotAsked;

    /// <summary>The version of Kubernetes, such as v1.34.1-eks.</summary>
    public Answer<string> Version { get; init; } = Answer<string>.NotAsked;

    public Answer<IReadOnlyList<MissingPermission>> MissingPermissions { get; init; } =
        Answer<IReadOnlyList<MissingPermission>>.NotAsked;

    /// <summary>The checks that couldn't be made, with the reasons.</summary>
    public IEnumerable<(string What, string Why)> Gaps
    {
        get
        {
            if (Namespace.Missing is { } ns)
                yield return ("the namespace", ns);
            if (MissingPermissions.Missing is { } permissions)
                yield return ("the RBAC permissions", permissions);
            if (Nodes.Missing is { } nodes)
                yield return ("the number of nodes", nodes);
            if (StorageClasses.Missing is { } classes)
                yield return ("storage classes", classes);
            if (NodePorts.Missing is { } ports)
                yield return ("node ports", ports);
            if (Certificates.Missing is { } certificates)
                yield return ("certificates", certificates);
            if (Version.Missing is { } version)
                yield return ("the version of Kubernetes", version);
        }
    }
}
