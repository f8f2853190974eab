using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Decides whether the kinds that create pods are ready. Pure.</summary>
internal static class WorkloadRules
{
    private const int NamedPods = 3; // at most so many pods are named in a summary

    public static ReadinessState StatefulSet(JsonObject o, RelatedObjects related)
    {
        var wanted = o.At("spec", "replicas").Number(1);
        var pods = Owned(related.Pods, o.Uid());
        var ready = o.At("status", "readyReplicas").Number();
        if (!ReadinessRules.IsObserved(o))
            return Waiting("the controller hasn't seen it yet", wanted, pods, related.Events, Refusals(o, related));

        var strategy = o.At("spec", "updateStrategy");
        var partition = strategy.At("rollingUpdate", "partition").Number();
        var revision = o.At("status", "updateRevision").Text();
        var isUpdated = strategy.At("type").Text() == "OnDelete"
            || (partition > 0
                ? o.At("status", "updatedReplicas").Number() >= wanted - partition
                : o.At("status", "currentRevision").Text() == revision);
        var hasAll = ready >= wanted && o.At("status", "replicas").Number() == wanted;
        if (hasAll && (isUpdated || wanted == 0))
            return ReadinessState.Ready;

        var stale = pods.Where(p => p.At("metadata", "labels", "controller-revision-hash").Text() != revision)
            .Select(p => p.Name()).ToHashSet();
        var state = Waiting(
            hasAll && !isUpdated ? $"{wanted - stale.Count} of {wanted} pods updated" : "",
            wanted, pods, related.Events,
            Refusals(o, related));
        return state with { Reasons = [.. state.Reasons.SelectMany(Judged)] };

        // A broken pod of an earlier revision is replaced once the pods above it are ready. But in an ordered set the
        // controller may wait for this very pod, forever.
        IEnumerable<NotReadyReason> Judged(NotReadyReason reason)
        {
            if (partition > 0 || !stale.Contains(reason.About) || reason.Kind == ReasonKind.Probe)
                return [reason];

            return o.At("spec", "podManagementPolicy").Text() == "Parallel" && strategy.At("type").Text() != "OnDelete"
                ? []
                : [reason with
                {
                    Message = $"{reason.Message} (it has an earlier revision and blocks the update)",
                }];
        }
    }

    public static ReadinessState Deployment(JsonObject o, RelatedObjects related)
    {
        var wanted = o.At("spec", "replicas").Number(1);
        if (o.At("spec", "paused").Flag())
        {
            return ReadinessState.Ready; // it rolls nothing out until it is resumed
        }

        var revision = o.At("metadata", "annotations", "deployment.kubernetes.io/revision").Text();
        var current = Owned(related.ReplicaSets, o.Uid()).Find(
            r => r.At("metadata", "annotations", "deployment.kubernetes.io/revision").Text() == revision);
        var pods = current is null ? [] : Owned(related.Pods, current.Uid());
        var refusals = (IEnumerable<JsonObject>)(current is null ? [o] : [o, current]);
        List<NotReadyReason> reasons = [.. refusals.Select(r => r.Condition("ReplicaFailure"))
            .Where(c => c?["status"].Text() == "True").Take(1).Select(c => Refused(o.Name(), c!["message"].Text()))];
        if (!ReadinessRules.IsObserved(o))
            return Waiting("the controller hasn't seen it yet", wanted, pods, related.Events, reasons);

        var progressing = o.Condition("Progressing");
        if (progressing?["reason"].Text() == "ProgressDeadlineExceeded")
            reasons.Add(new(ReasonKind.Failed, o.Name(), $"the rollout is too slow: {progressing["message"].Text()}"));

        var updated = o.At("status", "updatedReplicas").Number();
        var isDone = updated >= wanted && o.At("status", "replicas").Number() <= updated
            && o.At("status", "availableReplicas").Number() >= updated;
        var isAvailable = progressing is null
            || progressing["reason"].Text() == "NewReplicaSetAvailable" || wanted == 0;
        return isDone && isAvailable ? ReadinessState.Ready : Waiting("", wanted, pods, related.Events, reasons);
    }

    /// <summary>A Job without retries. It is ready when it has succeeded.</summary>
    public static ReadinessState Job(JsonObject o, RelatedObjects related) => o.IsTrue("Complete")
        ? ReadinessState.Ready
        : Waiting(
            "", 1, Owned(related.Pods, o.Uid()), related.Events,
            o.IsTrue("Failed") ? [new(ReasonKind.Failed, o.Name(), o.Condition("Failed")!["message"].Text())]
                : Refusals(o, related));

    /// <summary>"2 of 6 pods ready; orders-1-0: ContainerCreating", and the reasons of its pods.</summary>
    public static ReadinessState Waiting(
        string first, int wanted, IReadOnlyList<JsonObject> pods, IReadOnlyList<JsonObject> events,
        IReadOnlyList<NotReadyReason> more)
    {
        var waiting = pods.Where(p => !PodDiagnosis.IsReady(p)).OrderBy(p => p.Name(), StringComparer.Ordinal).ToList();
        var named = waiting.Take(NamedPods).Select(p => $"{p.Name()}: {PodDiagnosis.Describe(p)}").ToList();
        if (waiting.Count > NamedPods)
            named.Add($"{waiting.Count - NamedPods} more");

        var count = string.Create(
            CultureInfo.InvariantCulture, $"{pods.Count - waiting.Count} of {wanted} pods ready");
        return ReadinessState.Waiting(
            string.Join("; ", named.Prepend(count).Prepend(first).Where(t => t != "")),
            [.. more, .. waiting.SelectMany(p => PodDiagnosis.Diagnose(p, events))]);
    }

    private static List<JsonObject> Owned(IReadOnlyList<JsonObject> objects, string uid) =>
        [.. objects.Where(x => x.IsOwnedBy(uid))];

    // Events outlast their causes: one about a pod that exists now, or older than the newest pod, doesn't count.
    private static IReadOnlyList<NotReadyReason> Refusals(JsonObject o, RelatedObjects related)
    {
        var pods = Owned(related.Pods, o.Uid());
        var newest = pods.Select(p => p.At("metadata", "creationTimestamp").Text()).Max(StringComparer.Ordinal) ?? "";
        var output = related.Events.About(o.Kind(), o.Name())
            .FirstOrDefault(e => e["reason"].Text() == "FailedCreate"
                && (e.At("involvedObject", "uid").Text() is var uid && (uid == "" || uid == o.Uid()))
                && string.CompareOrdinal(e.When(), newest) >= 0
                && !pods.Any(p => e["message"].Text().Contains($"Pod {p.Name()} ", StringComparison.Ordinal)));
        return output is null ? [] : [Refused(o.Name(), output["message"].Text())];
    }

    private static NotReadyReason Refused(string about, string message) =>
        new(ReasonKind.Refused, about, $"its pods are refused: {KubeErrors.OneLine(message)}");
}
