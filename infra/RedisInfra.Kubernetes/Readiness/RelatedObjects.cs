using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>The objects that decide whether the awaited object is ready.</summary>
public sealed record RelatedObjects
{
    /// <value>The pods that the awaited object's selector matches.</value>
    public IReadOnlyList<V1Pod> Pods { get; init; } = [];

    /// <value>A Deployment's ReplicaSets.</value>
    public IReadOnlyList<V1ReplicaSet> ReplicaSets { get; init; } = [];

    /// <value>The namespace's events.</value>
    public IReadOnlyList<Corev1Event> Events { get; init; } = [];

    /// <value>A Service's Endpoints.</value>
    public IReadOnlyList<V1Endpoints> Endpoints { get; init; } = [];

    /// <value>A PVC's StorageClass; null when it isn't known.</value>
    public V1StorageClass? StorageClass { get; init; }

    /// <value>The time that the wait has lasted.</value>
    public TimeSpan Waited { get; init; }
}
