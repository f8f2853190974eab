using k8s.Models;
using RedisInfra.Model.Cost;

namespace RedisInfra.Kubernetes.Placement;

/// <summary>What the scheduler reserves for a pod (Kubernetes, "Sidecar Containers"). Pure.</summary>
public static class PodRequests
{
    public static Room Requests(this V1PodSpec pod) => ContainerRequests.OfPod(
        (pod.InitContainers ?? []).Select(RequestsOf), (pod.Containers ?? []).Select(RequestsOf));

    private static ContainerRequests RequestsOf(V1Container container)
    {
        var requests = Room.From(Amount("cpu"), Amount("memory"));
        return new(requests, IsSidecar: container.RestartPolicy is not null);

        // The API server uses the limit if there is no request.
        decimal Amount(string name) =>
            ((container.Resources?.Requests).Find(name) ?? (container.Resources?.Limits).Find(name))?.ToDecimal() ?? 0;
    }
}
