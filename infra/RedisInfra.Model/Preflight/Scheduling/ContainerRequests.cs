namespace RedisInfra.Model.Preflight.Scheduling;

/// <summary>The CPU and the memory that a container requests.</summary>
/// <param name="IsSidecar">Whether it is an init container with a restart policy, which keeps running.</param>
public sealed record ContainerRequests(Room Requests, bool IsSidecar)
{
    /// <summary>
    /// What the scheduler reserves for one pod: the larger of what it needs to start and what it needs to run
    /// (Kubernetes, "Sidecar Containers").
    /// </summary>
    /// <param name="initContainers">The init containers in the order in which they start.</param>
    public static Room OfPod(IEnumerable<ContainerRequests> initContainers, IEnumerable<ContainerRequests> containers)
    {
        Room sidecars = default;
        Room startPeak = default;
        foreach (var container in initContainers)
        {
            // An init container runs together with the sidecars before it.
            var running = sidecars.Plus(container.Requests);
            startPeak = startPeak.Max(running);
            if (container.IsSidecar)
                sidecars = running;
        }

        var steady = Room.Sum(containers.Select(container => container.Requests)).Plus(sidecars);
        return steady.Max(startPeak) with { Pods = 1 };
    }
}
