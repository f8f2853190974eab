using RedisInfra.Redis.Info;

namespace RedisInfra.Cli.Status;

/// <summary>The state of a server's persistence.</summary>
/// <param name="Ok">Whether the last write of each kind succeeded.</param>
/// <param name="Text">The state in words.</param>
internal readonly record struct PersistenceState(bool Ok, string Text)
{
    /// <param name="info">The answer to INFO.</param>
    /// <param name="savePoints">The directive <c>save</c>; null when it isn't known.</param>
    public static PersistenceState From(InfoText info, string? savePoints)
    {
        if (info.IsLoading)
            return new(false, $"loading, {info.Text("loading_loaded_perc")} %");
        var parts = new List<string>();
        var hasAof = info.Number("aof_enabled") == 1;
        var isAofOk = IsOk("aof_last_write_status") && IsOk("aof_last_bgrewrite_status");
        if (hasAof)
            parts.Add(isAofOk ? "append-only ok" : "append-only failed");

        // A snapshot that failed stops writes only where there are save points.
        var hasSnapshots = savePoints is { Length: > 0 };
        var isSnapshotOk = IsOk("rdb_last_bgsave_status");
        if (hasSnapshots)
            parts.Add(isSnapshotOk ? "snapshots ok" : "snapshot failed");

        if (parts.Count == 0)
            return new(true, savePoints is null ? "" : "none");
        var hasFailed = (hasAof && !isAofOk) || (hasSnapshots && !isSnapshotOk);
        return new(!hasFailed, string.Join(", ", parts));

        bool IsOk(string field) => info.Text(field) is "ok" or "";
    }
}
