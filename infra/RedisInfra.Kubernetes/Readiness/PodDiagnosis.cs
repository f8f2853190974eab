using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Finds the reasons why a pod isn't ready, from the pod and the events of its namespace. Pure.</summary>
public static class PodDiagnosis
{
    private const int DefaultGraceSeconds = 30;

    // A new pod gets the condition "not ready" within this time. A later change means that it was ready in between.
    private static readonly TimeSpan s_firstConditionDelay = TimeSpan.FromSeconds(2);

    // The kubelet resets its back-off after a container has run for this long.
    private static readonly TimeSpan s_backOffMemory = TimeSpan.FromMinutes(10);

    /// <summary>Whether Services send clients to the pod.</summary>
    public static bool IsServing(V1Pod pod) => !pod.IsTerminating() && pod.IsTrue("Ready");

    /// <summary>Whether the pod is ready, or has completed.</summary>
    public static bool IsReady(V1Pod pod)
    {
        var hasCompleted = !pod.IsTerminating() && pod.Status?.Phase == "Succeeded";
        return IsServing(pod) || hasCompleted;
    }

    /// <summary>Whether the pod is ready, or has ever been.</summary>
    public static bool WasReady(V1Pod pod)
    {
        var lastChangeAfter = pod.Condition("Ready")?.LastTransitionTime - pod.Status?.StartTime;
        return pod.IsTrue("Ready") || lastChangeAfter > s_firstConditionDelay;
    }

    /// <summary>
    /// Whether the node controller has marked the pod as unready, because its node has stopped being ready. A kubelet
    /// would have changed both conditions.
    /// </summary>
    public static bool HasLostNode(V1Pod pod)
    {
        var isUnready = pod.Condition("Ready") is { Status: "False", Reason: not "ReadinessGatesNotReady" };
        return isUnready && pod.IsTrue("ContainersReady") && !pod.HasEnded();
    }

    /// <summary>A reason for each pod that has lost its node.</summary>
    internal static IEnumerable<NotReadyReason> DiagnoseNodes(params IEnumerable<V1Pod> pods) =>
        pods.Where(HasLostNode).Select(pod => new NotReadyReason(
            ReasonKind.NodeDown, pod.Name(), $"its node {pod.Spec?.NodeName} isn't ready"));

    /// <summary>Whether a container has crashed so recently that the pod may only be ready between crashes.</summary>
    public static bool IsCrashing(V1Pod pod, DateTimeOffset now)
    {
        var lastEnd = Statuses(pod).Max(status => status.LastState?.Terminated?.FinishedAt?.ToUniversalTime());

        // After a reboot of its node, the pod gets a new sandbox. The exit codes can't tell a reboot from a crash.
        var sandboxCreatedAt = pod.Condition("PodReadyToStartContainers")?.LastTransitionTime?.ToUniversalTime();
        var endedWithNode = lastEnd < sandboxCreatedAt;
        return now.UtcDateTime - lastEnd < s_backOffMemory && !endedWithNode;
    }

    public static bool IsRunning(V1Pod pod, string container) =>
        Statuses(pod).Any(status => status.Name == container && status.State?.Running is not null);

    /// <summary>Kubernetes only keeps the last end of each container, and only as long as the pod exists.</summary>
    public static IEnumerable<ContainerEnd> LastEnds(V1Pod pod)
    {
        foreach (var container in Statuses(pod))
        {
            // An init container that has done its work stays terminated, and counts as ready.
            var current = container.Ready ? null : container.State?.Terminated;
            if ((current ?? container.LastState?.Terminated) is { FinishedAt: { } time } exit)
                yield return new(container, exit, time.ToUniversalTime());
        }
    }

    /// <summary>How and when each unready container has last ended.</summary>
    public static IEnumerable<(string Description, DateTime Time)> LastTerminations(V1Pod pod) =>
        from end in LastEnds(pod)
        where !end.Container.Ready
        select (ContainerDiagnosis.DescribeExit(end.Container.Name, end.Exit), end.Time);

    /// <summary>The time that the pod's containers get to stop.</summary>
    public static TimeSpan GracePeriod(V1Pod pod) =>
        TimeSpan.FromSeconds(pod.Spec?.TerminationGracePeriodSeconds ?? DefaultGraceSeconds);

    /// <summary>Whether some or all of the server's files are lost with the pod.</summary>
    public static bool IsEphemeral(V1Pod pod) =>
        DataVolumes(pod.Spec).Any(volume => volume.EmptyDir is not null) || DataLocation.IsBoundToPod(pod.Spec);

    /// <summary>The volumes "data" and "log".</summary>
    public static IEnumerable<V1Volume> DataVolumes(V1PodSpec? spec) =>
        (spec?.Volumes ?? []).Where(volume => volume.Name is "data" or "log");

    /// <summary>The names of the PVCs among the <see cref="DataVolumes"/>.</summary>
    public static IEnumerable<string> DataPvcs(V1Pod pod) =>
        DataVolumes(pod.Spec).Select(volume => volume.PersistentVolumeClaim?.ClaimName).OfType<string>().Distinct();

    /// <summary>The pod's state in a word or two, such as "Pending" or "ContainerCreating".</summary>
    public static string Describe(V1Pod pod)
    {
        if (pod.IsTerminating())
            return "Terminating";

        var waitingReason = Statuses(pod).Select(status => status.State?.Waiting?.Reason)
            .FirstOrDefault(reason => !string.IsNullOrEmpty(reason));
        return waitingReason ?? pod.Status?.Phase switch
        {
            "Running" => "running, not ready",
            null or "" => "Pending",
            _ => pod.Status.Phase,
        };
    }

    /// <summary>Every reason that the cluster reports.</summary>
    public static IReadOnlyList<NotReadyReason> Diagnose(V1Pod pod, IReadOnlyList<Corev1Event> events)
    {
        if (IsReady(pod) || pod.IsTerminating())
            return [];
        if (pod.Status?.Phase == "Failed")
            return [DiagnoseFailure(pod)];
        if (pod.Condition("PodScheduled") is { Status: "False" } scheduled)
            return DiagnoseScheduling(pod, scheduled.Message ?? "", events);

        var podEvents = events.About("Pod", pod.Name()).Where(entry => entry.MayBeAbout(pod.Uid())).ToList();
        var reasons = Statuses(pod).Select(status => ContainerDiagnosis.Diagnose(pod, status, podEvents))
            .OfType<NotReadyReason>().ToList();
        if (reasons.Count > 0)
            return reasons;

        var isBeingCreated = Statuses(pod)
            .Any(status => status.State?.Waiting?.Reason is "ContainerCreating" or "PodInitializing");
        return isBeingCreated && DiagnoseMounts(pod, podEvents) is { } failure ? [failure] : [];
    }

    /// <summary>A line for each NFS export that a pod couldn't mount, with the reason.</summary>
    public static IReadOnlyList<string> FailedExports(string pod, IReadOnlyList<Corev1Event> events)
    {
        var failures = MountFailures(events.About("Pod", pod))
            .Where(message => MountFailure.SourceOf(message) is not null)
            .DistinctBy(MountFailure.SourceOf).OrderBy(MountFailure.SourceOf, StringComparer.Ordinal);
        return [.. failures.Select(Describe)];

        // The kubelet's words are long and repeat themselves, so only the first line has them.
        static string Describe(string message, int index)
        {
            if (index == 0 && MountFailure.Explain(message) is { } explanation)
                return explanation;
            var reason = MountFailure.MeaningOf(message) ?? MountFailure.Quote(message);
            return $"{MountFailure.SourceOf(message)}: {reason}";
        }
    }

    /// <summary>The reason why a PVC has no volume; null if its events give none.</summary>
    public static NotReadyReason? DiagnosePvc(string name, IReadOnlyList<Corev1Event> events)
    {
        var failure = events.About("PersistentVolumeClaim", name)
            .FirstOrDefault(entry => entry.Reason is "ProvisioningFailed" or "FailedBinding");
        return failure is null ? null : new(ReasonKind.Pvc, name, $"the PVC gets no volume: {failure.OneLine()}");
    }

    /// <summary>The states of all containers, including init containers and sidecars.</summary>
    public static IEnumerable<V1ContainerStatus> Statuses(V1Pod pod) =>
        [.. pod.Status?.InitContainerStatuses ?? [], .. pod.Status?.ContainerStatuses ?? []];

    private static NotReadyReason DiagnoseFailure(V1Pod pod)
    {
        string?[] parts = [pod.Status.Reason, pod.Status.Message];
        var details = string.Join(": ", parts.Where(part => !string.IsNullOrEmpty(part)));
        if (Statuses(pod).FirstOrDefault(ContainerDiagnosis.HasFailed) is { } container)
        {
            var exit = ContainerDiagnosis.DescribeExit(container.Name, container.State.Terminated);
            return new(ReasonKind.Failed, pod.Name(), $"the pod failed: {exit}", container.Name);
        }

        return new(ReasonKind.Failed, pod.Name(), details == "" ? "the pod failed" : $"the pod failed: {details}");
    }

    private static List<NotReadyReason> DiagnoseScheduling(
        V1Pod pod, string message, IReadOnlyList<Corev1Event> events)
    {
        var details = message.TrimEnd('.');
        List<NotReadyReason> reasons = [new(ReasonKind.Unschedulable, pod.Name(), $"no node takes the pod: {details}")];
        var isAboutStorage = message.Contains("PersistentVolumeClaim", StringComparison.OrdinalIgnoreCase)
            || message.Contains("storageclass", StringComparison.Ordinal);
        if (isAboutStorage)
            reasons.AddRange(pod.Pvcs().Select(name => DiagnosePvc(name, events)).OfType<NotReadyReason>());

        return reasons;
    }

    // The latest event often only says "timed out waiting for the condition". An earlier event may have the cause.
    private static NotReadyReason? DiagnoseMounts(V1Pod pod, List<Corev1Event> latestFirst)
    {
        var messages = MountFailures(latestFirst).ToList();
        if (messages.Count == 0)
            return null;

        var explanation = messages.Select(MountFailure.Explain).OfType<string>().FirstOrDefault();
        var text = $"a volume can't be mounted: {explanation ?? MountFailure.Quote(messages[0])}";
        // A pod with a deadline is a test pod, which only exists to give this answer.
        var isTestPod = pod.Spec?.ActiveDeadlineSeconds is not null;
        return new(ReasonKind.Volume, pod.Name(), text) { IsFinal = isTestPod && explanation is not null };
    }

    // The kubelet only turns to the images when all volumes are mounted, and a pull may take minutes.
    private static IEnumerable<string> MountFailures(IEnumerable<Corev1Event> latestFirst) => latestFirst
        .TakeWhile(entry => entry.Reason is not ("Pulling" or "Pulled"))
        .Where(entry => entry.Reason is "FailedMount" or "FailedAttachVolume" or "FailedMapVolume")
        .Select(entry => entry.Message ?? "")
        .Where(message => !ContainerDiagnosis.IsCacheUnsynced(message));
}

/// <summary>The last end of a container, with its time in UTC.</summary>
public sealed record ContainerEnd(V1ContainerStatus Container, V1ContainerStateTerminated Exit, DateTime Time);
