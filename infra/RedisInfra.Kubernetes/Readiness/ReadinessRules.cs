using System.Text.Json.Nodes;
using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>
/// Decides whether an object is ready, by the rules of the official Pulumi provider for Kubernetes (its "await" logic).
/// Pure.
/// </summary>
public static class ReadinessRules
{
    /// <summary>
    /// A load balancer usually has an address within this time. After that, the progress message also says what to do.
    /// </summary>
    internal static readonly TimeSpan UsualLoadBalancerDelay = TimeSpan.FromSeconds(15);

    /// <summary>Whether there is anything to wait for once this object exists.</summary>
    public static bool Waits(JsonObject json) => (GroupOf(json), json.Kind()) switch
    {
        ("apps", "StatefulSet" or "Deployment") => true,
        ("batch", "Job") => true,
        ("", "Pod" or "PersistentVolumeClaim") => true,
        ("", "Service") => Waits(json.As<V1Service>()),
        _ => false,
    };

    /// <summary>The readiness of an object of any kind.</summary>
    public static ReadinessState Check(JsonObject json, RelatedObjects related) => (GroupOf(json), json.Kind()) switch
    {
        ("apps", "StatefulSet") => WorkloadRules.Check(json.As<V1StatefulSet>(), related),
        ("apps", "Deployment") => WorkloadRules.Check(json.As<V1Deployment>(), related),
        ("batch", "Job") => WorkloadRules.Check(json.As<V1Job>(), related),
        ("", "Pod") => Check(json.As<V1Pod>(), related),
        ("", "PersistentVolumeClaim") => Check(json.As<V1PersistentVolumeClaim>(), related),
        ("", "Service") => Check(json.As<V1Service>(), related),
        _ => ReadinessState.Ready,
    };

    /// <summary>Whether the controller has seen the last change, so that the status describes that change.</summary>
    public static bool IsObserved(V1StatefulSet set) => IsObserved(set.Status?.ObservedGeneration, set);

    internal static bool IsObserved(long? observedGeneration, IMetadata<V1ObjectMeta> workload) =>
        (observedGeneration ?? 0) >= (workload.Generation() ?? 0);

    private static string GroupOf(JsonObject json) => json.ApiVersion().Split('/') is [var group, _] ? group : "";

    private static ReadinessState Check(V1Pod pod, RelatedObjects related)
    {
        if (PodDiagnosis.IsReady(pod))
            return ReadinessState.Ready;

        var reasons = PodDiagnosis.Diagnose(pod, related.Events);
        // Kubernetes restarts a sidecar even in a pod that should run only once, so such a pod never fails by itself.
        if (pod.Spec?.RestartPolicy == "Never")
            reasons = [.. reasons.Select(CrashAsFailure)];
        reasons = [.. PodDiagnosis.DiagnoseNodes(pod), .. reasons];
        return ReadinessState.Waiting($"{pod.Name()}: {PodDiagnosis.Describe(pod)}", reasons);
    }

    private static NotReadyReason CrashAsFailure(NotReadyReason reason) =>
        reason.Kind == ReasonKind.CrashLoop ? reason with { Kind = ReasonKind.Failed } : reason;

    private static ReadinessState Check(V1PersistentVolumeClaim pvc, RelatedObjects related)
    {
        // With this mode, a PVC is only bound when a pod uses it, so there is nothing to wait for before that.
        const string LateBinding = "WaitForFirstConsumer";
        var events = related.Events.About("PersistentVolumeClaim", pvc.Name());
        var classBindsLate = related.StorageClass?.VolumeBindingMode == LateBinding;
        var waitsForPod = events.Any(entry => entry.Reason == LateBinding);
        var phase = pvc.Status?.Phase;
        if (phase == "Bound" || classBindsLate || waitsForPod)
            return ReadinessState.Ready;

        var progress = string.IsNullOrEmpty(phase) ? "Pending" : phase;
        if (PodDiagnosis.DiagnosePvc(pvc.Name(), related.Events) is { } reason)
            return ReadinessState.Waiting(progress, [reason]);
        return ReadinessState.Waiting(progress, []);
    }

    private static bool Waits(V1Service service)
    {
        var hasClusterIp = service.Spec?.Type != "ExternalName" && service.Spec?.ClusterIP != "None";
        return IsLoadBalancer(service) || (hasClusterIp && HasSelector(service));
    }

    private static bool IsLoadBalancer(V1Service service) => service.Spec?.Type == "LoadBalancer";

    private static bool HasSelector(V1Service service) => service.Spec?.Selector is { Count: > 0 };

    private static ReadinessState Check(V1Service service, RelatedObjects related)
    {
        if (!Waits(service))
            return ReadinessState.Ready;

        var hasIngress = service.Status?.LoadBalancer?.Ingress is { Count: > 0 };
        if (IsLoadBalancer(service) && !hasIngress)
        {
            return ReadinessState.Waiting(related.Waited < UsualLoadBalancerDelay
                ? "no address from the load balancer yet"
                : "no address from a load balancer yet. If this cluster has no load balancer for Services, there will "
                + "never be one: stop this run, and set the type to NodePort or ClusterIP, install a load balancer "
                + "such as MetalLB, or skip the wait (annotation pulumi.com/skipAwait: \"true\")");
        }

        var hasEndpoint = related.Endpoints.Where(endpoints => endpoints.Name() == service.Name())
            .SelectMany(endpoints => endpoints.Subsets ?? []).Any(subset => subset.Addresses is { Count: > 0 });
        if (!HasSelector(service) || hasEndpoint)
            return ReadinessState.Ready;

        return related.Pods.Count == 0
            ? ReadinessState.Waiting("no pod matches its selector yet")
            : WorkloadRules.Waiting("no endpoint yet", related.Pods.Count, related.Pods, related.Events, []);
    }
}

/// <summary>The readiness of an object at one moment.</summary>
/// <param name="IsReady">Whether it is ready.</param>
/// <param name="Summary">The progress: <c>2 of 6 pods ready; orders-1-0: ContainerCreating</c>.</param>
/// <param name="Reasons">The reasons why it isn't ready, as far as the cluster reports them.</param>
public sealed record ReadinessState(bool IsReady, string Summary, IReadOnlyList<NotReadyReason> Reasons)
{
    /// <summary>How many pods of a workload that isn't ready are ready.</summary>
    internal int ReadyPods { get; init; }

    internal static ReadinessState Ready { get; } = new(true, "ready", []);

    internal static ReadinessState Waiting(string summary, params IReadOnlyList<NotReadyReason> reasons) =>
        new(false, summary, reasons);
}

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
