using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>
/// Decides when the master of a Sentinel set refuses writes, because a replica that lacks them may be promoted. Two
/// things rule that out: all replicas acknowledge the writes, or most Sentinels hear the master. That an agent answers
/// proves neither, because a new connection can work while the servers' own connections hang.
/// </summary>
public static class MasterFence
{
    /// <summary>The age that the last acknowledgement of a replica can have while the replica is in sync.</summary>
    public static readonly TimeSpan AcknowledgementAge = TimeSpan.FromSeconds(ReplicaLink.MaxLagSeconds);

    /// <summary>The next step.</summary>
    /// <param name="self">The member.</param>
    /// <param name="set">What the others have just answered.</param>
    /// <param name="sinceProof">The time since the member last had a proof, or wasn't a master.</param>
    /// <param name="hasFailedToSwitchOver">Whether a switchover has failed since the pod began to stop.</param>
    public static FenceStep Next(
        MemberReport self, SentinelObservation set, TimeSpan sinceProof, bool hasFailedToSwitchOver = false)
    {
        if (self.Phase != MemberPhase.Running)
            return FenceStep.Keep;

        // A switchover that fails makes the member a master again.
        if (!self.IsMaster)
            return self.IsSwitchingOver ? FenceStep.Keep : FenceStep.Open;

        var isOverdue = sinceProof >= WriteFence.MinSilence && sinceProof.TotalMilliseconds >= set.Roster.DownAfterMs;

        // CLIENT PAUSE can't hold the writes back instead: it also blocks the Sentinels, which would then fail over.
        if (isOverdue || IsStoppingAlone(self) || hasFailedToSwitchOver)
            return FenceStep.Close;

        // With new writes, the replica could fall behind again before the switchover.
        if (self.IsLeaving)
            return FenceStep.Keep;
        return HasProof(self, set) && IsUnchallenged(self, set) ? FenceStep.Open : FenceStep.Keep;
    }

    /// <summary>
    /// The age of the latest proof that no replica without this master's writes can be promoted; null without a proof.
    /// </summary>
    public static TimeSpan? ProofAge(MemberReport self, SentinelObservation set)
    {
        var acknowledging = self is { Phase: MemberPhase.Running, IsMaster: true } ? self.InSync ?? [] : [];
        var silences = set.Witnesses.Where(witness => set.Roster.Counts(witness.Host))
            .Select(witness => SilenceAt(witness, self, hasAcknowledgements: acknowledging.Count > 0))
            .OfType<TimeSpan>().Order();
        var ages = silences.Where((_, index) => set.IsSentinelMajority(index + 1)).Take(1).ToList();

        var replicas = set.DeclaredMembers.Except([self.Host, .. set.Departed]).Where(set.Roster.Counts);
        if (replicas.Except(acknowledging).All(host => CannotBePromoted(host, set)))
            ages.Add(AcknowledgementAge);
        return ages.Count == 0 ? null : ages.Min();
    }

    /// <summary>Why a master is fenced, as a clause.</summary>
    public static string Explain(MemberReport self, SentinelObservation set, bool hasFailedToSwitchOver)
    {
        if (hasFailedToSwitchOver)
            return "its pod stops, and a switchover has failed";
        if (self.IsLeaving)
            return "its pod stops, and its replicas may lack writes";
        if (!set.HasQuorum)
            return $"it reaches no majority of the Sentinels, and not all members. {set.DescribeUnreachable()}";
        return HasProof(self, set)
            ? "it was cut off, and isn't certain yet that no other member has been promoted"
            : "most Sentinels don't hear it steadily, and a replica doesn't get its writes";
    }

    private static bool HasProof(MemberReport self, SentinelObservation set) =>
        ProofAge(self, set) < WriteFence.MinSilence;

    /// <summary>For how long a Sentinel may have missed the master; null if its answer proves nothing.</summary>
    private static TimeSpan? SilenceAt(Witness witness, MemberReport self, bool hasAcknowledgements)
    {
        // A Sentinel that doesn't run, or doesn't know this master yet, can't vote against it.
        if (witness.Report is not { } sentinel || !Names(sentinel, self))
            return witness.Age;

        // On a flapping link, a Sentinel hears the master in each gap, while the replicas fall further behind.
        if (sentinel.WasInterrupted && !hasAcknowledgements)
            return null;
        return witness.Age + TimeSpan.FromMilliseconds(sentinel.SilenceMs);
    }

    private static bool CannotBePromoted(string host, SentinelObservation set) => set.Members.Any(
        member => member.Host == host
            && member is { Phase: MemberPhase.Stopped or MemberPhase.Loading }
                or { IsMaster: false, IsPromotable: false });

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
