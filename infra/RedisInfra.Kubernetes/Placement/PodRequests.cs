using k8s.Models;
using RedisInfra.Model.Preflight.Scheduling;

namespace RedisInfra.Kubernetes.Placement;

/// <summary>What the scheduler reserves for a pod (Kubernetes, "Sidecar Containers"). Pure.</summary>
public static class PodRequests
{
    public static Room Requests(this V1PodSpec pod)
    {
        Room sidecars = default;
        Room startPeak = default;
        foreach (var container in pod.InitContainers ?? [])
        {
            // An init container runs together with the sidecars before it. A restart policy makes it a sidecar itself.
            var running = sidecars.Plus(RequestsOf(container));
            startPeak = startPeak.Max(running);
            if (container.RestartPolicy is not null)
                sidecars = running;
        }

        var steady = Room.Sum((pod.Containers ?? []).Select(RequestsOf)).Plus(sidecars);
        var overhead = Room.From(
            pod.Overhead.Find("cpu")?.ToDecimal() ?? 0, pod.Overhead.Find("memory")?.ToDecimal() ?? 0, pods: 1);
        return steady.Max(startPeak).Plus(overhead);
    }

    private static Room RequestsOf(V1Container container)
    {
        return Room.From(Amount("cpu"), Amount("memory"), pods: 0);

        // The API server uses the limit if there is no request.
        decimal Amount(string name) =>
            ((container.Resources?.Requests).Find(name) ?? (container.Resources?.Limits).Find(name))?.ToDecimal() ?? 0;
    }
}
