using System.Globalization;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// The rule for who may be elected while a master is absent, in every topology (ADR 0039). A replica may not if it
/// lacks writes that were over <see cref="MasterOffsets.MaxLag"/> old when its master's server last answered, or if
/// others have heard that master for that much longer. Pure.
/// </summary>
/// <param name="Bar">The verdict; null if the replica may be elected.</param>
/// <param name="HeardAt">When the replica last knew what its master had written.</param>
public sealed record Eligibility(ElectionBar? Bar, DateTimeOffset HeardAt)
{
    /// <summary>
    /// What a replica reads after a hang or a cut may have waited in a buffer. It only proves that the master lives if
    /// more arrives this much later.
    /// </summary>
    private static readonly TimeSpan s_bufferTime = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan s_maxLag = MasterOffsets.MaxLag;

    /// <summary>The last answer of the master's agent; null without one.</summary>
    public MasterAnswer? Master { get; private init; }

    /// <summary>The server's last answer; null before the first step.</summary>
    public ReplicaState? Replica { get; private init; }

    /// <summary>How much of its master's writes a barred replica lacks at least; 0 if that isn't known.</summary>
    public long MissingBytes => Bar?.NeededOffset is { } needed && Replica is { WasNeverUp: false } replica
        ? Math.Max(needed, Master?.Offsets.Latest ?? 0) - replica.Offset
        : 0;

    /// <summary>Since when the link has been current without a gap; null while it isn't current.</summary>
    private DateTimeOffset? LinkedSince { get; init; }

    /// <summary>When a quorum last confirmed that the replica has missed nothing.</summary>
    private DateTimeOffset ClearedAt { get; init; }

    private bool IsLinkProven => Replica?.ReadAt - LinkedSince >= s_bufferTime;

    /// <summary>The state of a new agent, or of a server that has just become a replica.</summary>
    /// <param name="saved">The verdict on the volume; null without one.</param>
    /// <param name="replica">The server's first answer.</param>
    public static Eligibility Begin(ElectionBar? saved, ReplicaState replica) =>
        new(saved, saved?.HeardAt ?? replica.ReadAt);

    /// <summary>Whether the verdict depends on what others know. Asking begins early, so no failover waits.</summary>
    public bool NeedsTestimony(DateTimeOffset now) => MayMissMaster(Bar) && now - HeardAt > s_maxLag / 2;

    /// <summary>The state after a step.</summary>
    public Eligibility Next(ElectionInput input)
    {
        var next = Listen(input.Replica).EndOutdatedBar();
        if (input.Answer is { } answer)
            next = next.Learn(answer);
        if (input.HasWrongMaster)
            return next with { Bar = next.BarFor(BarReason.WrongMaster) };
        return next.BarIfBehind().JudgeSilence(input.Testimony, input.Now);
    }

    /// <summary>What the replica lacks, as a clause; null if it isn't barred.</summary>
    public string? Explain() => Bar?.Reason switch
    {
        null => null,
        BarReason.Behind => $"this replica lacks writes that its master took over {s_maxLag.TotalSeconds:0} s ago",
        BarReason.OtherHistory => "this replica hasn't finished copying its master, and lacks all recent writes",
        BarReason.WrongMaster => "this replica has copied a member without slots, and has no key of its shard",
        BarReason.MissedMaster => $"this replica lacks the writes since {HeardAtText}: others heard its master longer",
        _ => $"this replica is cut off, and may lack the writes since {HeardAtText}",
    };

    /// <summary><see cref="Explain"/>, with the missing amount if that is known.</summary>
    public string? ExplainWithAmount() =>
        MissingBytes > 0 ? $"{Explain()} (at least {Amounts.Bytes(MissingBytes)} are missing)" : Explain();

    private string HeardAtText => Bar!.HeardAt.UtcDateTime.ToString("u", CultureInfo.InvariantCulture);

    /// <summary>Nobody elects a replica that has had no link since its start, so its silence doesn't matter.</summary>
    private bool MayMissMaster(ElectionBar? bar) =>
        bar is null or { Reason: BarReason.CutOff } && Replica is { WasNeverUp: false } && !IsLinkProven;

    private Eligibility Listen(ReplicaState replica)
    {
        var hasGap = replica.SeenAt - Replica?.SeenAt > s_bufferTime;
        var linkedSince = hasGap ? replica.SeenAt : LinkedSince ?? replica.SeenAt;
        var next = this with { Replica = replica, LinkedSince = replica.IsCurrent ? linkedSince : null };

        // Only a master that lives accepts a new connection, and a new master has taken no writes so far.
        var hasJustConnected = replica.IsCurrent && Replica is { IsConnected: false } && !hasGap;
        var hasNewMaster = Replica is not null && replica.Upstream != Replica.Upstream;
        if (hasNewMaster && Bar is null)
            return next with { HeardAt = replica.SeenAt };
        return next.IsLinkProven || hasJustConnected ? next.HeardAgain(replica.ReadAt) : next;
    }

    /// <summary>A server that has loaded an AOF has a new replication id, although it has copied nothing.</summary>
    private Eligibility EndOutdatedBar()
    {
        if (Bar is null || Replica!.WasNeverUp)
            return this;
        var hasCaughtUp = Bar.NeededOffset is { } needed ? Replica.Offset >= needed : IsLinkProven;
        return hasCaughtUp || Replica.ReplicationId != Bar.ReplicationId ? this with { Bar = null } : this;
    }

    private Eligibility Learn(MasterAnswer answer)
    {
        var master = answer.Offsets;
        var next = HeardAgain(answer.AskedAt) with { Master = answer };
        if (!master.Continues(Replica!.ReplicationId))
        {
            // A replica with a link has its master's id, so the answer is from before a restart of that master.
            var isOutdated = Replica.IsCurrent || Replica.WasNeverUp;
            var isBarred = master.IsDueKnown || Bar is not null;
            return isBarred && !isOutdated ? next with { Bar = next.BarFor(BarReason.OtherHistory) } : next;
        }

        if (master.IsDueKnown || Bar is null)
            return next with { Bar = null };

        // An agent that has just started can't clear the replica, but it knows an offset that would.
        var needed = Math.Min(Bar.NeededOffset ?? long.MaxValue, master.Latest);
        return next with { Bar = next.BarUntil(needed) };
    }

    /// <summary>The last answer also counts after a full sync, which only brings the writes before its start.</summary>
    private Eligibility BarIfBehind()
    {
        if (Master?.Offsets is not { IsDueKnown: true } master || !master.Continues(Replica!.ReplicationId))
            return this;
        return this with { Bar = BarUntil(master.Due) ?? Bar };
    }

    private Eligibility JudgeSilence(Testimony? testimony, DateTimeOffset now)
    {
        if (!MayMissMaster(Bar))
            return this;
        if (testimony?.AskedAt - testimony?.Silence - HeardAt > s_maxLag)
            return this with { Bar = BarFor(BarReason.MissedMaster) };

        // When a cut heals, Redis may hold an election before the agent has asked anybody.
        var clearedAt = testimony is { HasQuorum: true } ? testimony.AskedAt : ClearedAt;
        var isInDoubt = now - HeardAt > s_maxLag && now - clearedAt > s_maxLag;
        var staysBarred = Bar is not null && testimony is not { HasQuorum: true };
        var bar = isInDoubt || staysBarred ? Bar ?? BarFor(BarReason.CutOff) : null;
        return this with { Bar = bar, ClearedAt = clearedAt };
    }

    private Eligibility HeardAgain(DateTimeOffset time) => time > HeardAt ? this with { HeardAt = time } : this;

    private ElectionBar BarFor(BarReason reason) => new(reason, Replica!.ReplicationId, HeardAt);

    private ElectionBar? BarUntil(long offset) =>
        Replica!.Offset < offset ? BarFor(BarReason.Behind) with { NeededOffset = offset } : null;
}
