namespace RedisInfra.Model.Rollout;

/// <summary>What keeps the data of a workload when one of its pods is deleted, as it is declared.</summary>
public enum Durability
{
    /// <summary>Nothing: the data is lost with the pod.</summary>
    None,

    /// <summary>Only the copies in other pods.</summary>
    Replicas,

    /// <summary>Files on a PVC or on NFS.</summary>
    Volume,
}

/// <summary>
/// The annotation with the <see cref="Durability"/> of a workload. Components write it; previews and restarts read it.
/// Workloads without data, such as proxies, don't have it.
/// </summary>
public static class DurabilityAnnotation
{
    public const string Key = "redisinfra.io/durability";

    /// <summary>The annotation's value: "volume", "replicas" or "none".</summary>
    /// <param name="isOnVolume">Whether the servers write their data to volumes that outlive the pods.</param>
    /// <param name="hasReplicas">Whether other pods have copies.</param>
    public static string Format(bool isOnVolume, bool hasReplicas)
    {
        if (isOnVolume)
            return "volume";

        return hasReplicas ? "replicas" : "none";
    }

    /// <summary>Reads a value; null if it is none of the three.</summary>
    public static Durability? Parse(string? value) =>
        Enum.TryParse<Durability>(value, ignoreCase: true, out var durability) ? durability : null;
}
