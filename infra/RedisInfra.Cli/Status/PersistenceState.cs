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
        var isLogged = info.Number("aof_enabled") == 1;
        var logOk = info.Text("aof_last_write_status") is "ok" or ""
            && info.Text("aof_last_bgrewrite_status") is "ok" or "";
        if (isLogged)
            parts.Add(logOk ? "append-only ok" : "append-only failed");
        var saves = savePoints is { Length: > 0 };
        var savesOk = info.Text("rdb_last_bgsave_status") is "ok" or "";
        // A snapshot that failed stops writes only where there are save points.
        if (saves)
            parts.Add(savesOk ? "snapshots ok" : "snapshot failed");
        if (parts.Count == 0)
            return new(true, savePoints is null ? "" : "none");
        return new((!isLogged || logOk) && (!saves || savesOk), string.Join(", ", parts));
    }
}
