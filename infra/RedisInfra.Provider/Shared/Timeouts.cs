using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Shared;

/// <summary>Time limits for requests to servers. Those of whole checks count from the last answer.</summary>
internal static class Timeouts
{
    /// <summary>For one connection or command while something is created or changed.</summary>
    public static readonly TimeSpan Update = TimeSpan.FromSeconds(10);

    /// <summary>For one connection or command that only reads, as in a refresh or a search for drift.</summary>
    public static readonly TimeSpan Read = TimeSpan.FromSeconds(10);

    /// <summary>For a whole preview, so that nobody waits for a cluster that doesn't exist.</summary>
    public static readonly TimeSpan Preview = TimeSpan.FromSeconds(5);

    /// <summary>For a preview of an existing deployment, which may count keys slot by slot.</summary>
    public static readonly TimeSpan Plan = TimeSpan.FromSeconds(30);

    /// <summary>
    /// For the servers to agree. After a failover, a member of a cluster may need 7.5 s, which is half of the default
    /// cluster-node-timeout, to learn of the new master.
    /// </summary>
    public static readonly TimeSpan Settle = TimeSpan.FromSeconds(10);

    /// <summary>For removing what a failed or interrupted creation has made.</summary>
    public static readonly TimeSpan Leftovers = TimeSpan.FromMinutes(2);

    /// <summary>The wait for a difference that may still disappear by itself, before it counts as drift.</summary>
    public static Wait StartSettling(TimeProvider time) =>
        new("the servers to agree", Settle, TimeSpan.FromMilliseconds(500), time);
}
