using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>
/// Decides when the master of a Sentinel set refuses writes, because a replica that it can't reach may have been
/// promoted. Every promotion needs a quorum, and two sides of a partition never both have a quorum: see
/// <see cref="SentinelObservation.HasQuorum"/>.
/// </summary>
public static class MasterFence
{
    /// <summary>The age that the last acknowledgement of a replica can have while the replica is in sync.</summary>
    public static readonly TimeSpan AcknowledgementAge = TimeSpan.FromSeconds(ReplicaLink.MaxLagSeconds);

    /// <summary>Replicas and agents report once a second, so a shorter silence proves nothing.</summary>
    private const int MinTimeoutMs = 3_000;

    /// <summary>The next step.</summary>
    /// <param name="self">The member.</param>
    /// <param name="set">What the others have just answered.</param>
    /// <param name="sinceQuorum">The time since the member last had a quorum, or wasn't a master.</param>
    public static FenceStep Next(MemberReport self, SentinelObservation set, TimeSpan sinceQuorum)
    {
        if (self.Phase != MemberPhase.Running)
            return FenceStep.Keep;

        // A switchover that fails makes the member a master again.
        if (!self.IsMaster)
            return self.IsSwitchingOver ? FenceStep.Keep : FenceStep.Open;
        if (IsUnheard(self, set) || IsStoppingAlone(self))
            return FenceStep.Close;
        if (set.HasQuorum)
            return IsUnchallenged(self, set) ? FenceStep.Open : FenceStep.Keep;

        var isOverdue = sinceQuorum.TotalMilliseconds >= Math.Max(set.Roster.DownAfterMs, MinTimeoutMs);
        return isOverdue ? FenceStep.Close : FenceStep.Keep;
    }

    /// <summary>Why a master is fenced, as a clause.</summary>
    public static string Explain(MemberReport self, SentinelObservation set)
    {
        if (IsStoppingAlone(self))
            return "its pod stops, and no replica gets its writes";
        if (!set.HasQuorum)
            return $"it reaches no majority of the Sentinels, and not all members. {set.DescribeUnreachable()}";
        return IsUnheard(self, set)
            ? "most Sentinels can't reach it, and a replica doesn't get its writes"
            : "it was cut off, and isn't certain yet that no other member has been promoted";
    }

    /// <summary>
    /// Whether the master is cut off in one direction: it reaches the Sentinels, but most of them have missed it for
    /// down-after, and may promote a replica that lacks its writes.
    /// </summary>
    private static bool IsUnheard(MemberReport self, SentinelObservation set)
    {
        // A Sentinel that has seen the member as a replica only hasn't noticed its promotion yet.
        var doubters = set.Sentinels
            .Count(sentinel => sentinel is { IsMasterDown: true, HasSeenReplica: false } && Names(sentinel, self));
        var replicas = set.DeclaredMembers.Where(host => host != self.Host && set.Roster.Counts(host));
        return set.IsSentinelMajority(doubters) && replicas.Any(host => self.InSync?.Contains(host) is not true);
    }

    /// <summary>Whether new writes would be lost if a replica were elected while the master's pod is away.</summary>
    private static bool IsStoppingAlone(MemberReport self) => self is { IsLeaving: true, InSync: [] };

    private static bool Names(SentinelReport sentinel, MemberReport member) => sentinel.Term.Master == member.Host;

    /// <summary>Whether the member is the master of the latest term, and nobody is about to replace it.</summary>
    private static bool IsUnchallenged(MemberReport self, SentinelObservation set)
    {
        var leadsLatestTerm = self.Term.Master == self.Host && set.LatestTerm.Master == self.Host;
        var hasRival = set.RunningMembers
            .Any(member => member.Host != self.Host && (member.IsMaster || member.IsCandidate));
        if (!leadsLatestTerm || set.MayLostPodsBeAfter(self.Term) || hasRival || set.IsPromoting)
            return false;

        // A Sentinel pod whose Sentinel doesn't run can't say what a member that is unreachable has become.
        var supporters = set.Sentinels.Count(sentinel => Names(sentinel, self) && !sentinel.IsMasterDown);
        return set.ReachesAllMembers || set.IsSentinelMajority(supporters);
    }
}
