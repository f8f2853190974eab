using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Rollout;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>What the answer of a replica to INFO says about its copy.</summary>
/// <param name="PingSeconds">The declared <see cref="ReplicaLink.PingSetting"/>.</param>
public sealed record ReplicaFacts(string Pod, InfoText Info, int PingSeconds)
{
    public long Offset => Info.Number("slave_repl_offset");

    /// <summary>Functions don't count: every member has them, also a member that has lost its keys.</summary>
    public bool HasKeys => Info.KeyCount > 0 && !Info.IsLoading;

    /// <summary>
    /// Whether the replica has no keys because its master had none. A replica that has restarted, or has dropped its
    /// keys for a full sync, has no place in its master's history: Redis then reports the offset 0 or 1.
    /// </summary>
    public bool IsCopyOfEmptyMaster => Info.KeyCount == 0 && !Info.IsLoading && SilenceSeconds is not null
        && Offset > 1 && Info.Number("master_sync_in_progress") == 0;

    /// <summary>Whether the replica has all that its master had at some time, so that it may be promoted.</summary>
    public bool IsCopy => HasKeys || IsCopyOfEmptyMaster;

    /// <summary>What a person agrees to. Unlike the offset, it doesn't change while the master is gone.</summary>
    public string Summary => HasKeys ? $"{Pod} with keys" : $"{Pod} without keys";

    public bool HearsMaster => ReplicaLink.IsCurrent(Info, PingSeconds);

    public string ReplicationId => Info.Text("master_replid");

    /// <summary>
    /// The time without a word from the master; null if the replica has had no link since it started or stepped down.
    /// </summary>
    public long? SilenceSeconds
    {
        get
        {
            var name = IsLinkUp ? "master_last_io_seconds_ago" : "master_link_down_since_seconds";
            var isKnown = Info.Text(name).Length > 0 && Info.Number(name) >= 0;
            return isKnown ? Info.Number(name) : null;
        }
    }

    private bool IsLinkUp => Info.Text("master_link_status") == "up";

    /// <param name="report">The report of an agent whose server has answered.</param>
    public static ReplicaFacts From(string pod, HealthReport report) =>
        new(pod, InfoText.Parse(report.Info), report.PingSeconds ?? ReplicaLink.DefaultPingSeconds);

    /// <summary>Whether the replica follows this master now, and doesn't provably lack any of its keys.</summary>
    public bool IsCurrentCopyOf(InfoText master) =>
        HearsMaster && ReplicationId == master.Text("master_replid") && !Sample(Info).LacksKeysOf(Sample(master));

    /// <summary>"cache-0-1 has 1,200 keys at offset 5,310, and hasn't heard its master for at least 40 s".</summary>
    public override string ToString()
    {
        var silence = SilenceSeconds is { } seconds
            ? $"for at least {Amounts.Time(TimeSpan.FromSeconds(seconds))}"
            : "since it has started or stepped down as a master, so it may lack any number of writes";
        return $"{Pod} has {Amounts.Count(Info.KeyCount, "key")} at offset {Amounts.Count(Offset)}, and hasn't heard "
            + $"its master {silence}";
    }

    private static KeyCountSample Sample(InfoText info) =>
        new(info.Text("master_replid"), info.Number("master_repl_offset"), info.KeyCount, HasOneDatabase: false);
}
