using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>
/// Decides whether an object is ready, by the rules of the official Pulumi provider for Kubernetes (its "await" logic).
/// Pure.
/// </summary>
public static class ReadinessRules
{
    /// <summary>
    /// The time within which a load balancer usually has an address. After it the message also says what to do.
    /// </summary>
    internal static readonly TimeSpan Usual = TimeSpan.FromSeconds(15);

    /// <summary>Whether objects of this kind have something to wait for once they exist.</summary>
    public static bool Waits(JsonObject o) => (Group(o), o.Kind()) switch
    {
        ("apps", "StatefulSet" or "Deployment") => true,
        ("batch", "Job") => true,
        ("", "Pod" or "PersistentVolumeClaim") => true,
        ("", "Service") => ServiceWaits(o),
        _ => false,
    };

    /// <summary>The readiness of <paramref name="o"/>.</summary>
    public static ReadinessState Check(JsonObject o, RelatedObjects related) => (Group(o), o.Kind()) switch
    {
        ("apps", "StatefulSet") => WorkloadRules.StatefulSet(o, related),
        ("apps", "Deployment") => WorkloadRules.Deployment(o, related),
        ("batch", "Job") => WorkloadRules.Job(o, related),
        ("", "Pod") => Pod(o, related),
        ("", "PersistentVolumeClaim") => Claim(o, related),
        ("", "Service") when ServiceWaits(o) => Service(o, related),
        _ => ReadinessState.Ready,
    };

    /// <summary>Whether the controller has seen the last change, so that the status describes it.</summary>
    public static bool IsObserved(JsonObject o) =>
        o.At("status", "observedGeneration").Number() >= o.At("metadata", "generation").Number();

    private static string Group(JsonObject o) =>
        o.ApiVersion() is var v && v.Contains('/') ? v[..v.IndexOf('/')] : "";

    private static ReadinessState Pod(JsonObject pod, RelatedObjects related)
    {
        if (PodDiagnosis.IsReady(pod))
            return ReadinessState.Ready;
        var reasons = PodDiagnosis.Diagnose(pod, related.Events);
        // Kubernetes restarts a sidecar even in a pod that should run only once, so such a pod never fails by itself.
        if (pod.At("spec", "restartPolicy").Text() == "Never")
            reasons = [.. reasons.Select(CrashAsFailure)];
        return ReadinessState.Waiting($"{pod.Name()}: {PodDiagnosis.Describe(pod)}", reasons);
    }

    private static NotReadyReason CrashAsFailure(NotReadyReason reason) =>
        reason.Kind == ReasonKind.CrashLoop ? reason with { Kind = ReasonKind.Failed } : reason;

    private static ReadinessState Claim(JsonObject claim, RelatedObjects related)
    {
        // With WaitForFirstConsumer a claim is bound when a pod uses it: there is nothing to wait for before.
        if (claim.At("status", "phase").Text() == "Bound"
            || related.StorageClass?["volumeBindingMode"].Text() == "WaitForFirstConsumer"
            || related.Events.About("PersistentVolumeClaim", claim.Name())
                .Any(e => e["reason"].Text() == "WaitForFirstConsumer"))
        {
            return ReadinessState.Ready;
        }

        return ReadinessState.Waiting(
            claim.At("status", "phase").Text() is { Length: > 0 } phase ? phase : "Pending",
            PodDiagnosis.DiagnoseClaim(claim.Name(), related.Events) is { } reason ? [reason] : []);
    }

    private static bool ServiceWaits(JsonObject o)
    {
        var type = o.At("spec", "type").Text();
        var isHeadless = o.At("spec", "clusterIP").Text() == "None";
        var hasSelector = o.At("spec", "selector") is JsonObject { Count: > 0 };
        return type == "LoadBalancer" || (type != "ExternalName" && !isHeadless && hasSelector);
    }

    private static ReadinessState Service(JsonObject o, RelatedObjects related)
    {
        if (o.At("spec", "type").Text() == "LoadBalancer" && !o.At("status", "loadBalancer", "ingress").Items().Any())
        {
            return ReadinessState.Waiting(related.Waited < Usual
                ? "no address from the load balancer yet"
                : "no address from a load balancer yet. If this cluster has no load balancer for Services, there will "
                + "never be one: stop this run, and set the type to NodePort or ClusterIP, install a load balancer "
                + "such as MetalLB, or skip the wait (annotation pulumi.com/skipAwait: \"true\")");
        }

        if (o.At("spec", "selector") is not JsonObject { Count: > 0 })
            return ReadinessState.Ready;

        var addresses = related.Endpoints.Where(e => e.Name() == o.Name())
            .SelectMany(e => e["subsets"].Items()).Sum(s => s["addresses"].Items().Count());
        if (addresses > 0)
            return ReadinessState.Ready;

        return related.Pods.Count == 0
            ? ReadinessState.Waiting("no pod matches its selector yet")
            : WorkloadRules.Waiting("no endpoint yet", related.Pods.Count, related.Pods, related.Events, []);
    }
}
