namespace RedisInfra.Redis.Info;

/// <summary>Reads from INFO and CLUSTER INFO whether a server takes part in an atomic slot migration.</summary>
public static class AtomicMigrationInfo
{
    /// <summary>The fields of Redis and of Valkey that aren't 0 during an atomic migration.</summary>
    private static readonly string[] s_fields =
    [
        "cluster_slot_migration_active_tasks", "cluster_slot_migration_active_trim_running", "mem_cluster_slot_import",
        "mem_cluster_slot_export",
    ];

    /// <summary>Whether a migration runs, or the server still deletes the keys that have moved.</summary>
    /// <param name="info">The fields of both answers.</param>
    public static bool IsActive(InfoText info) => s_fields.Any(name => info.Number(name) > 0);
}
