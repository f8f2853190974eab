using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Provider.Rollout;

/// <summary>Reads what a declared or a running pod needs. Memory is in bytes, and CPU in cores. Pure.</summary>
internal static class PodResources
{
    /// <summary>The memory limit of the server's container; 0 if it has none.</summary>
    public static decimal MemoryLimit(V1PodSpec? spec) => Amount(spec.Server(), "limits", "memory");

    /// <summary>
    /// The sum of "requests" or of "limits" over all containers that run together. A container that isn't declared
    /// doesn't count, because a service mesh adds it to the new pod, too.
    /// </summary>
    public static decimal Total(V1PodSpec? spec, V1PodSpec declared, string side, string resource)
    {
        var declaredNames = LongRunning(declared).Select(container => container.Name);
        return LongRunning(spec).IntersectBy(declaredNames, container => container.Name)
            .Sum(container => Amount(container, side, resource));
    }

    /// <summary>The size limit of the smallest ephemeral data volume; null if no data volume is ephemeral.</summary>
    public static long? EphemeralLimit(V1PodSpec? spec) => PodDiagnosis.DataVolumes(spec)
        .Where(volume => volume.EmptyDir is not null)
        .Min(volume => (long?)(volume.EmptyDir.SizeLimit?.ToDecimal() ?? long.MaxValue));

    // An init container with a restart policy is a sidecar.
    private static IEnumerable<V1Container> LongRunning(V1PodSpec? spec) =>
        (spec?.InitContainers ?? []).Where(container => container.RestartPolicy is not null)
            .Concat(spec?.Containers ?? []);

    public static decimal Amount(V1Container? container, string side, string resource)
    {
        var quantities = side == "limits" ? container?.Resources?.Limits : container?.Resources?.Requests;
        return quantities.Find(resource)?.ToDecimal() ?? 0;
    }
}
