using System.Globalization;

namespace RedisInfra.Redis.Info;

/// <summary>
/// Decides whether a replica still gets its master's writes. After a network fault, Redis reports the link as up until
/// repl-timeout, which is 60 s. A lower timeout would also break full syncs, and the links of a master that only runs a
/// slow command. Pure.
/// </summary>
public static class ReplicaLink
{
    /// <summary>The directive for the seconds between the pings that a master sends to its replicas.</summary>
    public const string PingSetting = "repl-ping-replica-period";

    /// <summary>The value of <see cref="PingSetting"/> unless another value is declared.</summary>
    public const int DefaultPingSeconds = 2;

    /// <summary>The directive for the seconds of silence after which a master or a replica drops their link.</summary>
    public const string TimeoutSetting = "repl-timeout";

    /// <summary>The default of <see cref="TimeoutSetting"/> (redis.conf).</summary>
    public const int DefaultTimeoutSeconds = 60;

    /// <summary>A replica confirms its offset every second.</summary>
    public const int MaxLagSeconds = 2;

    /// <summary>A replica that is in sync has acknowledged all writes of this age.</summary>
    public static readonly TimeSpan InSyncLag = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The value of <see cref="PingSetting"/> in these lines of redis.conf, or the default. Only that line is
    /// parsed, so that a malformed other setting doesn't hide the state of the link.
    /// </summary>
    public static int PingSecondsIn(string settings)
    {
        var line = settings.Split('\n').LastOrDefault(line => line.StartsWith(PingSetting, StringComparison.Ordinal));
        var declared = line?[PingSetting.Length..];
        return int.TryParse(declared, CultureInfo.InvariantCulture, out var seconds) ? seconds : DefaultPingSeconds;
    }

    /// <summary>Whether a replica's link is up, and the replica has heard its master recently.</summary>
    /// <inheritdoc cref="IsStale" path="/param"/>
    public static bool IsCurrent(InfoText replica, int pingSeconds) =>
        replica.Text("master_link_status") == "up" && !IsStale(replica, pingSeconds);

    /// <summary>
    /// Whether a replica of a Redis Cluster gets its master's writes, and would serve them as the master. After a
    /// restart, it may regard another master as failed for twice the node timeout, and refuses all commands meanwhile.
    /// </summary>
    /// <param name="replica">The replica's answers to INFO replication and to CLUSTER INFO.</param>
    /// <param name="pingSeconds">The master's <see cref="PingSetting"/>.</param>
    public static bool CanReplaceMaster(InfoText replica, int pingSeconds) =>
        IsCurrent(replica, pingSeconds) && IsClusterUp(replica);

    /// <summary>Whether a member's answer to CLUSTER INFO says that it serves clients.</summary>
    public static bool IsClusterUp(InfoText member) => member.Text("cluster_state") == "ok";

    /// <summary>
    /// Whether a replica's link is up, although two pings in a row are overdue. Redis counts whole seconds, so the
    /// limit has one more second.
    /// </summary>
    /// <param name="replica">The replica's answer to INFO replication.</param>
    /// <param name="pingSeconds">The master's <see cref="PingSetting"/>.</param>
    public static bool IsStale(InfoText replica, int pingSeconds) => replica.Text("master_link_status") == "up"
        && replica.Number("master_last_io_seconds_ago") > (2L * pingSeconds) + 1;

    /// <summary>Whether a master has heard this replica recently.</summary>
    /// <param name="replica">One of the master's <see cref="InfoText.Replicas"/>.</param>
    public static bool IsHeard(InfoText replica) =>
        replica.Text("state") == "online" && replica.Number("lag") <= MaxLagSeconds;

    /// <summary>
    /// The addresses of the replicas that a master has heard recently, and that keep up with its writes. On a congested
    /// link and after a cut, a replica can be heard while TCP still holds the writes back.
    /// </summary>
    /// <param name="master">The master's answer to INFO replication.</param>
    /// <param name="inSyncOffset">The master's offset <see cref="InSyncLag"/> ago; 0 if it isn't known.</param>
    public static IReadOnlyList<string> InSync(InfoText master, long inSyncOffset) =>
    [
        .. from replica in master.Replicas
           where IsHeard(replica) && replica.Number("offset") >= inSyncOffset
           select replica.Text("ip"),
    ];

    /// <summary>Whether a server is a replica that hasn't had a link since its start.</summary>
    public static bool WasNeverUp(InfoText info) => info.Number("master_link_down_since_seconds") < 0;
}
