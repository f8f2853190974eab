namespace RedisInfra.Contract.Servers;

/// <summary>
/// The process title of a replica that its agent keeps from elections. It tells updates and the next agent who has set
/// cluster-replica-no-failover or replica-priority, and ends with the server.
/// </summary>
public static class ElectionMark
{
    public const string Setting = "proc-title-template";

    public const string Title = "{title} {listen-addr} " + Mark;

    /// <summary>The default of redis.conf.</summary>
    public const string NoTitle = "{title} {listen-addr} {server-mode}";

    private const string Mark = "redisinfra:cut-off";

    /// <summary>Whether the settings of a server have the mark.</summary>
    public static bool IsIn(IReadOnlyDictionary<string, string> settings) =>
        settings.GetValueOrDefault(Setting, "").Contains(Mark, StringComparison.Ordinal);
}
