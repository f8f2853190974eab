namespace RedisInfra.Model.Rollout;

/// <summary>A server before a change.</summary>
/// <param name="Pod">The server's pod, and what it has.</param>
/// <param name="Durability">What keeps its data now, as its workload says.</param>
/// <param name="Limit">The server's memory limit in bytes.</param>
/// <param name="MaxMemory">The maxmemory that was declared for it, in bytes; 0 if that isn't known.</param>
public sealed record RunningServer(PodData Pod, Durability Durability, long Limit, long MaxMemory)
{
    /// <summary>As <see cref="DeclaredServers.Folder"/>.</summary>
    public long? Folder { get; init; }

    /// <summary>
    /// Whether the change restarts this server. A server that doesn't restart only matters because its keys may move to
    /// other servers.
    /// </summary>
    public bool Restarts { get; init; } = true;
}
