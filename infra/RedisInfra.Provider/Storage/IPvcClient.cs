using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Storage;

/// <summary>Opens the Kubernetes API for PVCs.</summary>
internal delegate Task<IPvcClient> OpenVolumes(
    KubernetesSettings settings, CancellationToken cancellationToken);

/// <summary>PVCs of one namespace, and the StatefulSets that they were made for.</summary>
internal interface IPvcClient : IAsyncDisposable
{
    /// <summary>The PVCs that exist.</summary>
    Task<IReadOnlyList<ObservedPvc>> FindAsync(IReadOnlyCollection<string> names, CancellationToken cancellationToken);

    /// <summary>The storage classes; null without the RBAC permission to list them.</summary>
    Task<IReadOnlyList<StorageClassFact>?> ClassesAsync(CancellationToken cancellationToken);

    /// <summary>The missing permissions to grow PVCs and to replace a StatefulSet, each as a sentence.</summary>
    Task<IReadOnlyList<string>> MissingPermissionsAsync(bool letsGo, CancellationToken cancellationToken);

    /// <summary>Requests a larger size for a PVC.</summary>
    /// <exception cref="Kubernetes.KubeException">It is refused.</exception>
    Task GrowAsync(string pvc, string size, CancellationToken cancellationToken);

    /// <summary>Deletes a StatefulSet, if it exists, and orphans its pods. Returns when it is gone.</summary>
    Task DeleteKeepingPodsAsync(string statefulSet, CancellationToken cancellationToken);
}
