namespace RedisInfra.Model.Cost;

/// <summary>The CPU and the memory that the scheduler reserves on a node.</summary>
public readonly record struct Room(long Millicores, long MemoryBytes)
{
    public Room Plus(Room other) => new(Millicores + other.Millicores, MemoryBytes + other.MemoryBytes);

    /// <summary>The larger value of each amount.</summary>
    public Room Max(Room other) =>
        new(Math.Max(Millicores, other.Millicores), Math.Max(MemoryBytes, other.MemoryBytes));

    /// <summary>Converts amounts in Kubernetes' base units: cores and bytes.</summary>
    public static Room From(decimal cores, decimal bytes) =>
        new((long)Math.Ceiling(cores * 1000), (long)Math.Ceiling(bytes));
}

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

        var steady = containers.Aggregate(sidecars, (sum, container) => sum.Plus(container.Requests));
        return steady.Max(startPeak);
    }
}
