namespace RedisInfra.Cli.Status;

/// <summary>A table of <c>status</c>, for people and for JSON.</summary>
/// <param name="Kind">
/// "standalone", "cluster", "servers", "sentinels", "pool", "proxies", "ensemble", "stopped" or "backups".
/// </param>
/// <param name="Name">The name of the deployment, or of its pool or shard.</param>
/// <param name="Summary">The end of the title.</param>
/// <param name="Rows">The rows, which all have the same columns.</param>
internal sealed record StatusTable(string Kind, string Name, string Summary, IReadOnlyList<StatusCell[]> Rows)
{
    public bool IsOfSentinelSet => Kind is "servers" or "sentinels";

    /// <summary>Whether the title has the deployment's level. Proxies may be fine while their master fails.</summary>
    public bool ShowsLevel => Kind is not ("sentinels" or "proxies" or "backups");

    /// <summary>The number of rows whose state isn't ok.</summary>
    public int FaultyRows => Rows.Count(row => row.Any(cell => cell.IsFault));
}
