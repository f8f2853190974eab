namespace RedisInfra.Contract.Backups.Format;

/// <summary>The topologies that have backups.</summary>
public enum BackupTopology
{
    /// <summary>A single server.</summary>
    Standalone,

    /// <summary>A Sentinel set.</summary>
    Sentinel,

    /// <summary>A Redis Cluster.</summary>
    Cluster,

    /// <summary>A pool of twemproxy.</summary>
    Twemproxy,
}
