using System.Globalization;
using k8s;
using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Decides whether the kinds that create pods are ready. Pure.</summary>
internal static class WorkloadRules
{
    private const int MaxNamedPods = 3;
    private const string DeploymentRevision = "deployment.kubernetes.io/revision";
    private const string NotObserved = "the controller hasn't seen it yet";

    public static ReadinessState Check(V1StatefulSet set, RelatedObjects related)
    {
        var desired = set.Size();
        var pods = OwnedBy(set, related.Pods);
        var refusals = FindRefusals(set, related);
        if (!ReadinessRules.IsObserved(set))
            return Waiting(NotObserved, desired, pods, related.Events, refusals);

        var hasAllPods = (set.Status?.ReadyReplicas ?? 0) >= desired && (set.Status?.Replicas ?? 0) == desired;
        if (hasAllPods && (IsUpdated(set) || desired == 0))
            return ReadinessState.Ready;

        var outdated = pods.Where(pod => !StuckPods.HasUpdateRevision(pod, set)).Select(pod => pod.Name()).ToHashSet();
        var progress = hasAllPods ? $"{desired - outdated.Count} of {desired} pods updated" : "";
        var state = Waiting(progress, desired, pods, related.Events, refusals);
        var reasons = state.Reasons.Select(reason => outdated.Contains(reason.About) ? OfOldPod(reason, set) : reason);
        return state with { Reasons = [.. PodDiagnosis.DiagnoseNodes(pods), .. reasons.OfType<NotReadyReason>()] };
    }

    public static ReadinessState Check(V1Deployment deployment, RelatedObjects related)
    {
        // A paused Deployment rolls nothing out until it is resumed.
        if (deployment.Spec?.Paused == true)
            return ReadinessState.Ready;

        var desired = deployment.Spec?.Replicas ?? 1;
        var revision = deployment.GetAnnotation(DeploymentRevision);
        var replicaSet = OwnedBy(deployment, related.ReplicaSets)
            .Find(candidate => candidate.GetAnnotation(DeploymentRevision) == revision);
        var pods = replicaSet is null ? [] : OwnedBy(replicaSet, related.Pods);
        var reasons = FindRefusals(deployment, replicaSet);
        if (!ReadinessRules.IsObserved(deployment.Status?.ObservedGeneration, deployment))
            return Waiting(NotObserved, desired, pods, related.Events, reasons);

        var status = deployment.Status ?? new();
        var progressing = status.Conditions?.FirstOrDefault(condition => condition.Type == "Progressing");
        var updated = status.UpdatedReplicas ?? 0;
        var hasOldPods = (status.Replicas ?? 0) > updated;
        var isRolledOut = updated >= desired && !hasOldPods && (status.AvailableReplicas ?? 0) >= updated;
        var isAvailable = progressing is null || progressing.Reason == "NewReplicaSetAvailable" || desired == 0;
        return isRolledOut && isAvailable ? ReadinessState.Ready : Waiting("", desired, pods, related.Events, reasons);
    }

    /// <summary>A Job without retries is ready when it has succeeded.</summary>
    public static ReadinessState Check(V1Job job, RelatedObjects related)
    {
        if (job.IsTrue("Complete"))
            return ReadinessState.Ready;

        var reasons = job.Condition("Failed") is { Status: "True" } failure
            ? [new(ReasonKind.Failed, job.Name(), failure.Message ?? "")]
            : FindRefusals(job, related);
        var pods = OwnedBy(job, related.Pods);
        return Waiting("", desired: 1, pods, related.Events, [.. reasons, .. PodDiagnosis.DiagnoseNodes(pods)]);
    }

    /// <summary>The summary "2 of 6 pods ready; orders-1-0: ContainerCreating", with the reasons of the pods.</summary>
    public static ReadinessState Waiting(
        string headline, int desired, IReadOnlyList<V1Pod> pods, IReadOnlyList<Corev1Event> events,
        IReadOnlyList<NotReadyReason> workloadReasons)
    {
        var unready = pods.Where(pod => !PodDiagnosis.IsReady(pod))
            .OrderBy(pod => pod.Name(), StringComparer.Ordinal).ToList();
        List<string> parts = headline == "" ? [] : [headline];
        var ready = pods.Count - unready.Count;
        parts.Add(string.Create(CultureInfo.InvariantCulture, $"{ready} of {desired} pods ready"));
        parts.AddRange(unready.Take(MaxNamedPods).Select(pod => $"{pod.Name()}: {PodDiagnosis.Describe(pod)}"));
        if (unready.Count > MaxNamedPods)
            parts.Add($"{unready.Count - MaxNamedPods} more");

        var podReasons = unready.SelectMany(pod => PodDiagnosis.Diagnose(pod, events));
        return new(IsReady: false, string.Join("; ", parts), [.. workloadReasons, .. podReasons]) { ReadyPods = ready };
    }

    private static bool IsUpdated(V1StatefulSet set)
    {
        if (UpdatesOnDelete(set))
            return true;
        if (PartitionOf(set) > 0)
            return (set.Status?.UpdatedReplicas ?? 0) >= set.Size() - PartitionOf(set);
        return set.Status?.CurrentRevision == set.Status?.UpdateRevision;
    }

    /// <summary>
    /// Adjusts the reason why a pod of an earlier revision is broken. Returns null if the controller is going to
    /// replace the pod. In an ordered StatefulSet, the controller may instead wait for this very pod, forever.
    /// </summary>
    private static NotReadyReason? OfOldPod(NotReadyReason reason, V1StatefulSet set)
    {
        if (PartitionOf(set) > 0 || reason.Kind == ReasonKind.Probe)
            return reason;
        if (set.Spec?.PodManagementPolicy == "Parallel" && !UpdatesOnDelete(set))
            return null;
        return reason with { Message = $"{reason.Message} (it has an earlier revision and blocks the update)" };
    }

    private static bool UpdatesOnDelete(V1StatefulSet set) => set.Spec?.UpdateStrategy?.Type == "OnDelete";

    private static int PartitionOf(V1StatefulSet set) => set.Spec?.UpdateStrategy?.RollingUpdate?.Partition ?? 0;

    private static List<T> OwnedBy<T>(IMetadata<V1ObjectMeta> owner, IReadOnlyList<T> candidates)
        where T : IMetadata<V1ObjectMeta> => [.. candidates.Where(candidate => candidate.HasOwner(owner.Uid()))];

    private static List<NotReadyReason> FindRefusals(V1Deployment deployment, V1ReplicaSet? replicaSet)
    {
        const string Type = "ReplicaFailure";
        var ofDeployment = deployment.Status?.Conditions?.FirstOrDefault(condition => condition.Type == Type);
        if (ofDeployment?.Status == "True")
            return [Refused(deployment.Name(), ofDeployment.Message)];

        var ofReplicaSet = replicaSet?.Status?.Conditions?.FirstOrDefault(condition => condition.Type == Type);
        return ofReplicaSet?.Status == "True" ? [Refused(deployment.Name(), ofReplicaSet.Message)] : [];
    }

    // Events outlast their causes. An event doesn't count if its pod exists now, or if a pod was created after it.
    private static List<NotReadyReason> FindRefusals(IKubernetesObject<V1ObjectMeta> workload, RelatedObjects related)
    {
        var pods = OwnedBy(workload, related.Pods);
        var lastCreation = pods.Max(pod => pod.CreationTimestamp()) ?? DateTime.MinValue;
        var refusal = related.Events.About(workload.Kind, workload.Name())
            .Where(entry => entry.Reason == "FailedCreate" && entry.MayBeAbout(workload.Uid()))
            .FirstOrDefault(entry => entry.LastSeen() >= lastCreation && !pods.Any(pod => Names(entry, pod)));
        return refusal is null ? [] : [Refused(workload.Name(), refusal.Message)];
    }

    private static bool Names(Corev1Event entry, V1Pod pod) =>
        (entry.Message ?? "").Contains($"Pod {pod.Name()} ", StringComparison.Ordinal);

    private static NotReadyReason Refused(string workload, string? message) =>
        new(ReasonKind.Refused, workload, $"its pods are refused: {KubeErrors.OneLine(message ?? "")}");
}
