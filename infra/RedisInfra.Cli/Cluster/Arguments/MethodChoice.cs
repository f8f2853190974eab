namespace RedisInfra.Cli.Cluster.Arguments;

/// <summary>The values of `--method`.</summary>
internal enum MethodChoice
{
    /// <summary>The best method that all masters support.</summary>
    Auto,

    /// <summary>SETSLOT and MIGRATE, which every version supports.</summary>
    Windows,

    /// <summary>The servers' own migration: Redis 8.4, Valkey 9.</summary>
    Atomic,
}
