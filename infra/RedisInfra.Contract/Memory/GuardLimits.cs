namespace RedisInfra.Contract.Memory;

/// <summary>
/// The amounts of memory at which the guard of a server acts, in bytes. They count the server together with the child
/// process that saves its data. docs/explanation/memory.md explains the guard.
/// </summary>
/// <param name="Limit">The memory limit that the server's container really has.</param>
/// <param name="MaxMemory">The server's maxmemory.</param>
public sealed record GuardLimits(long Limit, long MaxMemory)
{
    private const int ThresholdPercent = 85;

    /// <summary>Only a limit that was lowered behind the declaration's back leaves maxmemory a larger share.</summary>
    private const int HighestSharePercent = 90;

    /// <summary>Writers are only slowed above this. It is at least halfway between maxmemory and the limit.</summary>
    public long Threshold => Math.Max(
        Limit / 100 * ThresholdPercent, (Math.Min(MaxMemory, Limit / 100 * HighestSharePercent) + Limit) / 2);

    /// <summary>A third of the room above the threshold. Less memory than this is not worth any action.</summary>
    public long Step => (Limit - Threshold) / 3;

    /// <summary>Above this, the server is defragmented.</summary>
    public long DefragmentAbove => Threshold - Step;

    /// <summary>Above this, the child process is stopped. The last step is the time for the guard to react.</summary>
    public long GiveUpAbove => Limit - Step;
}
