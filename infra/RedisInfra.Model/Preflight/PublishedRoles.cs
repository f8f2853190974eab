using System.Collections.Immutable;

namespace RedisInfra.Model.Preflight;

/// <summary>The RBAC permissions that the preflight checks. A test compares them with examples/rbac.</summary>
public static class PublishedRoles
{
    /// <summary>The official provider for Kubernetes lists and watches each kind that it applies or deletes.</summary>
    private static readonly ImmutableArray<string> s_manage = ["get", "list", "watch", "create", "patch", "delete"];

    private static readonly ImmutableArray<string> s_read = ["get", "list", "watch"];

    /// <summary>What every deployment needs in its namespace.</summary>
    public static ImmutableArray<AccessRule> Role { get; } =
    [
        new("", ["pods", "services", "secrets", "configmaps", "serviceaccounts", "persistentvolumeclaims"], s_manage),
        new("apps", ["statefulsets", "deployments"], s_manage),
        new("batch", ["jobs", "cronjobs"], s_manage),
        new("policy", ["poddisruptionbudgets"], s_manage),
        new("networking.k8s.io", ["networkpolicies"], s_manage),
        new("", ["events", "endpoints", "resourcequotas"], s_read),
        new("apps", ["replicasets"], s_read),
        // A StatefulSet that is deleted without its pods also leaves its revisions.
        new("apps", ["controllerrevisions"], [.. s_read, "delete"]),
        new("discovery.k8s.io", ["endpointslices"], s_read),
        new("", ["pods/log"], ["get"]),
        new("", ["pods/eviction"], ["create"]),
        // The API server treats the WebSocket of a tunnel as get, and from Kubernetes 1.35 on also as create.
        new("", ["pods/portforward"], ["get", "create"]),
    ];

    /// <summary>Only checked with an issuer, because few users have it in a cluster without cert-manager.</summary>
    public static AccessRule Certificates { get; } = new("cert-manager.io", ["certificates"], s_manage);

    /// <summary>For storage and backups on NFS.</summary>
    public static AccessRule Volumes { get; } = new("", ["persistentvolumes"], s_manage, IsClusterWide: true);

    /// <summary>For createNamespace.</summary>
    public static AccessRule Namespaces { get; } =
        new("", ["namespaces"], ["get", "create", "patch"], IsClusterWide: true);
}
