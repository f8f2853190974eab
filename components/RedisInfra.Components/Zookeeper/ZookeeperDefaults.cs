namespace RedisInfra.Components;

/// <summary>The defaults and limits of <see cref="ZookeeperEnsemble"/>.</summary>
internal static class ZookeeperDefaults
{
    public const int Servers = 3;

    /// <summary>
    /// The maximum. Every write waits for a majority, so more servers only make reads faster, and writes slower.
    /// </summary>
    public const int MaxServers = 9;

    public const int MetricsPort = 7000;

    public const int MinMemoryMebibytes = 256;
    public const int HeapPercent = 60;
    public const int MinHeapPercent = 20;
    public const int MaxHeapPercent = 80;

    /// <summary>
    /// The grace period. A server stops quickly, because all acknowledged writes are already on disk.
    /// </summary>
    public const int GraceSeconds = 30;
}
