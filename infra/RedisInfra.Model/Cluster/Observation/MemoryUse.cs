namespace RedisInfra.Model.Cluster.Observation;

/// <summary>A master's memory.</summary>
/// <param name="UsedBytes">used_memory with a full replication backlog, in bytes.</param>
/// <param name="MaxBytes">maxmemory, in bytes; 0 for no limit.</param>
/// <param name="Policy">maxmemory-policy: noeviction, allkeys-lru, …</param>
public sealed record MemoryUse(long UsedBytes, long MaxBytes, string Policy)
{
    /// <summary>Whether the server evicts keys when it reaches maxmemory.</summary>
    public bool Evicts => Policy is not ("noeviction" or "");
}
