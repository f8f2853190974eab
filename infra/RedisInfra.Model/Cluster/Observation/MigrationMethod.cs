using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>The ways to move slots.</summary>
public enum MigrationMethod
{
    /// <summary>SETSLOT and MIGRATE, many slots at a time. Works with every version.</summary>
    Windows,

    /// <summary><c>CLUSTER MIGRATION IMPORT</c> on the destination: Redis 8.4 and newer.</summary>
    RedisImport,

    /// <summary><c>CLUSTER MIGRATESLOTS</c> on the source: Valkey 9 and newer.</summary>
    ValkeyMigrateSlots,
}

/// <summary>Chooses the method for a version.</summary>
internal static class MigrationMethods
{
    /// <summary>
    /// The best method that a version supports; written as <see cref="NodeView.Live.Version"/>: "8.6.3", "valkey
    /// 9.1.2".
    /// </summary>
    public static MigrationMethod ForVersion(string version)
    {
        var server = ServerVersion.Parse(version);
        if (server.IsValkey)
            return server.IsAtLeast(9) ? MigrationMethod.ValkeyMigrateSlots : MigrationMethod.Windows;
        return server.IsAtLeast(8, 4) ? MigrationMethod.RedisImport : MigrationMethod.Windows;
    }

    /// <summary>The commands that a method uses.</summary>
    public static string Describe(MigrationMethod method) => method switch
    {
        MigrationMethod.RedisImport => "CLUSTER MIGRATION",
        MigrationMethod.ValkeyMigrateSlots => "CLUSTER MIGRATESLOTS",
        _ => "SETSLOT and MIGRATE",
    };
}
