using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Finds the reason why one container of a scheduled pod isn't ready. Pure.</summary>
internal static class ContainerDiagnosis
{
    // After so many restarts, a container that isn't ready counts as crash-looping even while it runs.
    private const int CrashLoopRestarts = 3;

    /// <param name="events">The events about the pod, the latest first.</param>
    /// <returns>Null if the container is fine, or if the cluster reports no reason yet.</returns>
    public static NotReadyReason? Diagnose(V1Pod pod, V1ContainerStatus container, List<Corev1Event> events)
    {
        var message = container.State?.Waiting?.Message ?? "";
        var name = container.Name;
        switch (container.State?.Waiting?.Reason)
        {
            case "InvalidImageName":
                return new(ReasonKind.ImageName, pod.Name(), $"image \"{ImageOf(pod, name)}\" has an invalid name");

            case "ErrImagePull" or "ImagePullBackOff" or "RegistryUnavailable" or "ErrImageNeverPull"
                or "ImageInspectError":
                return PullFailure.Diagnose(pod, container, ImageOf(pod, name), events);

            // On a busy node, the kubelet may not have read a Secret or a ConfigMap yet. It tries again by itself.
            case "CreateContainerConfigError" when IsCacheUnsynced(message):
                return null;

            case "CreateContainerConfigError" or "CreateContainerError" or "RunContainerError" or "PreCreateHookError":
                return new(
                    ReasonKind.ContainerConfig, pod.Name(),
                    $"container \"{name}\" can't be created: {KubeErrors.OneLine(message)}");

            case "CrashLoopBackOff":
                return CrashLoop(pod, container);

            default:
                return DiagnoseStarted(pod, container, events);
        }
    }

    public static bool HasFailed(V1ContainerStatus container) => container.State?.Terminated is { ExitCode: not 0 };

    public static string DescribeExit(string container, V1ContainerStateTerminated? exit)
    {
        if (exit?.Reason == "OOMKilled")
            return $"container \"{container}\" was killed for using more memory than its limit (OOMKilled)";

        var text = $"container \"{container}\" ended with exit code {exit?.ExitCode ?? 0}";
        if (exit?.Reason is not (null or "" or "Error"))
            text += $" ({exit.Reason})";
        if (!string.IsNullOrEmpty(exit?.Message))
            text += $": {KubeErrors.OneLine(ServerLog.WithoutData(container, exit.Message))}";
        return text;
    }

    private static NotReadyReason? DiagnoseStarted(V1Pod pod, V1ContainerStatus container, List<Corev1Event> events)
    {
        if (container.Ready || container.State?.Terminated?.Reason == "Completed")
            return null;

        var hasFailedAgain = container.RestartCount > 0 && HasFailed(container);
        if (container.RestartCount >= CrashLoopRestarts || hasFailedAgain)
            return CrashLoop(pod, container);

        // Only events about this run of the container count.
        if (container.State?.Running?.StartedAt is not { } startedAt)
            return null;
        var failedProbe = events.Find(entry => entry.Reason == "Unhealthy" && entry.LastSeen() >= startedAt);
        if (failedProbe is null)
            return null;
        return new(
            ReasonKind.Probe, pod.Name(), $"container \"{container.Name}\": {failedProbe.OneLine()}", container.Name);
    }

    private static NotReadyReason CrashLoop(V1Pod pod, V1ContainerStatus container)
    {
        var exit = DescribeExit(container.Name, container.State?.Terminated ?? container.LastState?.Terminated);
        var times = container.RestartCount == 1 ? "once" : $"{container.RestartCount} times";
        return new(ReasonKind.CrashLoop, pod.Name(), $"{exit}, restarted {times}", container.Name);
    }

    public static bool IsCacheUnsynced(string message) =>
        message.Contains("failed to sync ", StringComparison.Ordinal)
        && message.Contains(" cache: ", StringComparison.Ordinal);

    private static string ImageOf(V1Pod pod, string name)
    {
        List<V1Container> containers = [.. pod.Spec?.InitContainers ?? [], .. pod.Containers()];
        return containers.Find(container => container.Name == name)?.Image ?? "";
    }
}
