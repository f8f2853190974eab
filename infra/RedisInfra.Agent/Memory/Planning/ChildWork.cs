namespace RedisInfra.Agent.Memory.Planning;

/// <summary>The work of a server's child process. Each page that changes while the child runs is copied.</summary>
public enum ChildWork
{
    /// <summary>A snapshot that is saved to the volume.</summary>
    Snapshot,

    /// <summary>A rewrite of the AOF.</summary>
    Rewrite,

    /// <summary>
    /// A full sync, a backup, a slot migration or the work of a module. Others repeat it if it fails.
    /// </summary>
    Transfer,
}
