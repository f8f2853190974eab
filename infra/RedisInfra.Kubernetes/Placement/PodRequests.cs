using k8s.Models;
using RedisInfra.Model.Preflight.Scheduling;

namespace RedisInfra.Kubernetes.Placement;

/// <summary>What the scheduler reserves for a pod (Kubernetes, "Sidecar Containers"). Pure.</summary>
public static class PodRequests
{
    public static Room Requests(this V1PodSpec pod)
    {
        var requests = ContainerRequests.OfPod(
            (pod.InitContainers ?? []).Select(RequestsOf), (pod.Containers ?? []).Select(RequestsOf));
        var overhead = Room.From(
            pod.Overhead.Find("cpu")?.ToDecimal() ?? 0, pod.Overhead.Find("memory")?.ToDecimal() ?? 0, pods: 0);
        return requests.Plus(overhead);
    }

    private static ContainerRequests RequestsOf(V1Container container)
    {
        var requests = Room.From(Amount("cpu"), Amount("memory"), pods: 0);
        return new(requests, IsSidecar: container.RestartPolicy is not null);

        // The API server uses the limit if there is no request.
        decimal Amount(string name) =>
            ((container.Resources?.Requests).Find(name) ?? (container.Resources?.Limits).Find(name))?.ToDecimal() ?? 0;
    }
}
