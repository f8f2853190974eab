namespace RedisInfra.Admin.Sentinel;

/// <summary>The result of a switchover.</summary>
/// <param name="From">The old master: "host:port".</param>
/// <param name="To">The new master: "host:port".</param>
/// <param name="Paused">The duration of the writers' pause.</param>
internal sealed record SwitchoverOutcome(string From, string To, TimeSpan Paused);
