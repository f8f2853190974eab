using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.ClusterNodes;

/// <summary>The atomic slot migrations that a server lists, each as alternating names and values.</summary>
public static class SlotMigrations
{
    private static readonly string[] s_ended = ["completed", "success", "failed", "cancelled", "canceled"];

    /// <summary>Lists the migrations of Redis 8.4 and later.</summary>
    public static RespCommand RedisList { get; } = RespCommand.Create("CLUSTER", "MIGRATION", "STATUS", "ALL");

    /// <summary>Lists the migrations of Valkey 9 and later.</summary>
    public static RespCommand ValkeyList { get; } = RespCommand.Create("CLUSTER", "GETSLOTMIGRATIONS");

    /// <summary>The fields of the migrations that haven't ended. An error as the reply lists none.</summary>
    public static IEnumerable<Dictionary<string, string>> Active(params IEnumerable<RespValue> lists) => lists
        .SelectMany(list => list.Items)
        .Select(migration => migration.ToFields())
        .Where(fields => fields.TryGetValue("state", out var state) && !HasEnded(state));

    /// <summary>Whether a state means that a migration has ended.</summary>
    public static bool HasEnded(string state) => s_ended.Contains(state);
}
