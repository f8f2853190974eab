using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Sentinel.Planning.MemberDecision;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>
/// Decides whether a member promotes itself while no master answers. A member that is loading, unreachable or away may
/// have data, and a member that is unreachable or away may even be the master.
/// </summary>
internal static class MasterElection
{
    /// <summary>Sentinels that have won a vote promote a replica within a second or two.</summary>
    private const int VoteSeconds = 4;

    /// <summary>Sentinels don't promote a replica whose link was down for this many times down-after.</summary>
    private const int LinkDownFactor = 10;

    /// <summary>The time for a missing member to return, and for the Sentinels to act.</summary>
    private const int PatienceSeconds = 30;

    /// <summary>A master that is cut off is fenced at most this long after the Sentinels' down-after.</summary>
    private const int FenceMarginSeconds = 5;

    private const string NoQuorum = "no master answers, and not all members do. Most Sentinels are "
        + "unreachable too, so the master may still take writes. Bring the unreachable pods or their network back. "
        + "Only if their machines are off, run redisinfra failover NAME --lost";

    private static readonly string s_missing = "no master answers, and not all members do. A loading or absent member "
        + $"may have newer data. {AgentAdvice.GiveUpAbsentMember("that member")}";

    /// <summary>For how long the Sentinels haven't heard the master that they name.</summary>
    public static Testimony TestimonyOf(SentinelObservation set, DateTimeOffset askedAt)
    {
        // A former master that has restarted answers too, but takes no writes.
        var silence = set.Sentinels.Where(sentinel => sentinel is { HasHeardMaster: true, HasSeenReplica: false })
            .Min(sentinel => (TimeSpan?)TimeSpan.FromMilliseconds(sentinel.SilenceMs));
        return new(askedAt, silence, set.HasQuorum);
    }

    /// <summary>The host of the master for which the set waits, because its replicas are barred; else null.</summary>
    public static string? FindAwaitedMaster(MemberReport self, SentinelObservation set)
    {
        var isDown = set.IsSentinelMajority(set.Sentinels.Count(sentinel => sentinel.IsMasterDown));
        var hasCandidate = set.RunningMembers.Any(member => member.IsMaster || member.IsPromotable);
        return isDown && !hasCandidate && MustAwaitMaster(self, set) ? set.LatestTerm.Master : null;
    }

    /// <summary>The next step of a replica.</summary>
    public static MemberDecision Next(MemberInput input)
    {
        var self = input.Self;
        var set = input.Set;
        var running = set.RunningMembers.ToList();
        var linked = running.Where(replica => replica.IsLinkUp && !set.Roster.Lost.Contains(replica.Upstream));
        if (linked.Any(replica => running.All(member => member.Host != replica.Upstream)))
            return Hold("no master answers, but a replica still has its link");
        if (running.Any(replica => HasBusyMaster(replica, set)))
            return Hold("no master answers, but the master's agent does, and a replica is still connected");

        var best = running.MaxBy(member => Rank(member, set))!;
        if (FindDataOfUnknownAge(running, best) is { } unknown)
        {
            return Hold($"no master answers, and {unknown.Host} may have the newest data, but can't read its terms: "
                + Docs.Link("see docs/runbooks/volumes.md#unreadable-terms"));
        }

        if (best.Host != self.Host)
            return Hold($"no master answers, and {best.Host} has the newest data of the reachable members");

        if (MustAwaitMaster(self, set))
            return Hold($"no master answers, and this replica lacks too many writes of {set.LatestTerm.Master}");

        // A leaving member is only promotable if no other replica has all writes. It then switches over.
        var hasDeclined = self is { IsLeaving: true, IsPromotable: false };
        if (hasDeclined || input.Others.Any(member => member.IsCandidate || member.IsSwitchingOver))
            return Hold("no master answers, and another member is about to be promoted");

        // A candidate announces itself, and then queries its peers again. So of two candidates that hear each other, at
        // least one gives up.
        var decision = PlanCampaign(input);
        var isConfirmed = decision.Step == MemberStep.Campaign && decision == input.Last;
        return isConfirmed ? decision with { Step = MemberStep.Promote, Term = input.NextTerm } : decision;
    }

    /// <summary>A verdict only counts while the master is absent, and no person has given it up.</summary>
    private static bool MustAwaitMaster(MemberReport self, SentinelObservation set)
    {
        var hasMasterReturned = set.RunningMembers.Any(member => member.Host == set.LatestTerm.Master);
        return self.IsBarred && !hasMasterReturned && !HaveAllSurvivorsAnswered(set);
    }

    /// <summary>
    /// A member that may only rank below the best one because its terms are unreadable; null if there is none. If any
    /// member has joined the set since its start, that member knows the set's term, and the failover goes ahead.
    /// </summary>
    private static MemberReport? FindDataOfUnknownAge(List<MemberReport> running, MemberReport best)
    {
        if (running.Exists(member => member.HasJoined))
            return null;
        return running.Find(member =>
            member is { HasUnreadableTerms: true, Contents: Contents.Keys } && member.Host != best.Host);
    }

    /// <summary>
    /// Whether the Sentinels should promote this replica. They may not even try: a Sentinel that has voted in vain, as
    /// in a split vote or an earlier partition, waits for twice its failover-timeout. The old master is fenced, because
    /// most Sentinels have missed it for down-after.
    /// </summary>
    private static bool IsPromotionDue(MemberReport self, SentinelObservation set)
    {
        var isUpToDate = self is { HasJoined: true, IsPromotable: true, Contents: Contents.Keys }
            && !set.LatestTerm.IsAfter(self.Term);
        var maxLinkDownSeconds = (LinkDownFactor * (set.Roster.DownAfterMs / 1_000L)) + PatienceSeconds;
        var wasLinkedRecently = self.LinkDownSeconds <= maxLinkDownSeconds;
        var witnesses = set.Sentinels
            .Count(sentinel => sentinel.IsMasterDown && sentinel.Term.Master == self.Term.Master);
        return isUpToDate && wasLinkedRecently && set.IsSentinelMajority(witnesses) && !MayNewerDataLoad(self, set);
    }

    private static MemberDecision AwaitSentinels(MemberInput input) => input.After(
        VoteSeconds, "no master answers, and the Sentinels vote", Campaign("the Sentinels have promoted nobody"));

    /// <summary>Whether the member with the newest known data may campaign, although others may be missing.</summary>
    private static MemberDecision PlanCampaign(MemberInput input)
    {
        var self = input.Self;
        var set = input.Set;

        // Sentinels whose votes are split take 10 seconds to give up, which is too long to wait if the master has
        // certainly crashed. If a Sentinel has won its election meanwhile, its term is earlier than the term of this
        // member's promotion.
        if (set.IsPromoting && !HasSeenMasterEnd(self, set))
            return IsPromotionDue(self, set) ? AwaitSentinels(input) : Hold(s_missing);
        if (set.IsComplete)
            return Campaign("this member has the newest data of all members");
        if (HaveAllSurvivorsAnswered(set) && (self.Contents == Contents.Keys || self.HasJoined))
            return Campaign("this member has the newest data of all members that aren't lost");
        if (self.Contents != Contents.Keys)
            return Hold(s_missing);
        if (HasSeenMasterEnd(self, set))
            return Campaign($"the server of {self.Term.Master} has ended, and this replica was up to date");
        if (MayNewerDataLoad(self, set))
            return Hold("no master answers, and a member that may have newer data is still loading");
        if (IsPromotionDue(self, set))
            return AwaitSentinels(input);

        var named = set.LatestSentinelTerm;
        var isNamedMasterUp = set.Sentinels.Any(sentinel => sentinel.Term == named && !sentinel.IsMasterDown);
        if (isNamedMasterUp && MayBeMaster(named.Master, set))
            return Hold($"{named.Master} doesn't answer, but a Sentinel considers it up");

        // Only an AOF has all of a master's writes. The master's RDB file may be older than the data of a replica.
        var hasAllWrites = set.LatestTerm.Master == self.Host && self.IsFromAof;
        var supporters = set.Sentinels.Count(sentinel => sentinel.Term.Master == self.Host);
        if (hasAllWrites && set.IsSentinelMajority(supporters))
            return input.After(10, s_missing, Campaign("the Sentinels still name this member as the master"));

        // Without a quorum, the old master may still take writes, and this member would be fenced at once.
        if (!set.HasQuorum)
            return Hold(NoQuorum);

        // If nobody knows the last master, as after a destroy, the files of all members that answer may be outdated.
        if (named == Term.None && !set.RunningMembers.Any(member => member.HasJoined))
            return Hold(s_missing);

        // If all members that answer have restarted, the master may have taken writes after they had stopped.
        var hasWitness = set.RunningMembers
            .Any(member => member is { HasJoined: true, IsBarred: false } || member.Host == set.LatestTerm.Master);
        var doMostMembersAnswer = 2 * set.RunningMembers.Count() > Survivors(set).Count();
        if (!hasWitness || !doMostMembersAnswer)
            return Hold(s_missing);

        var seconds = Math.Max(PatienceSeconds, (set.Roster.DownAfterMs / 1_000) + FenceMarginSeconds);
        return input.After(seconds, s_missing, Campaign("most members answer, and none has newer data"));
    }

    private static IEnumerable<string> Survivors(SentinelObservation set) =>
        set.DeclaredMembers.Except(set.Roster.Lost);

    private static bool HaveAllSurvivorsAnswered(SentinelObservation set) =>
        Survivors(set).All(host => set.RunningMembers.Any(member => member.Host == host));

    private static bool MayNewerDataLoad(MemberReport self, SentinelObservation set) =>
        set.Members.Any(member => member.Phase == MemberPhase.Loading && !self.Term.IsAfter(member.Term));

    /// <summary>
    /// Whether the master's agent reports that its server has ended while this replica was in sync. Sentinels only
    /// conclude that after a long timeout.
    /// </summary>
    private static bool HasSeenMasterEnd(MemberReport self, SentinelObservation set)
    {
        var isUpToDate = self.HasJoined && !set.LatestTerm.IsAfter(self.Term);
        if (!isUpToDate || Survivors(set).Any(host => MayBeMaster(host, set)))
            return false;
        return set.Members.Any(master => master.Host == self.Term.Master && master.Phase != MemberPhase.Running
            && master.InSync?.Contains(self.Host) is true);
    }

    /// <summary>Whether a replica's master may only be running a slow command, because its agent answers.</summary>
    private static bool HasBusyMaster(MemberReport replica, SentinelObservation set) => replica.IsLinkStale
        && set.Members.Any(master => master.Host == replica.Upstream && master.Phase == MemberPhase.Unreachable);

    /// <summary>Whether this member may still be the master, because no report says what its server is doing.</summary>
    private static bool MayBeMaster(string host, SentinelObservation set) =>
        !set.Members.Any(member => member.Host == host && member.Phase != MemberPhase.Unreachable);

    /// <summary>Higher for newer data. The parts are compared in their order.</summary>
    private static (Contents Contents, long Term, bool HasAllWrites, long Offset, bool IsPromotable, int Order) Rank(
        MemberReport member, SentinelObservation set)
    {
        // The AOF of a master has all writes of its term, but no offset. Its agent may not have recorded the term for
        // which the Sentinels have promoted it.
        var hasAof = member is { IsFromAof: true, Contents: Contents.Keys };
        var isRestartedMaster = hasAof && !member.HasJoined && set.LatestSentinelTerm.Master == member.Host;
        var term = isRestartedMaster ? Term.Latest([member.Term, set.LatestSentinelTerm]) : member.Term;
        var hasAllWrites = hasAof && term.Master == member.Host;
        var ordinal = set.DeclaredMembers.TakeWhile(host => host != member.Host).Count();
        return (member.Contents, term.Number, hasAllWrites, member.Offset, member.IsPromotable, -ordinal);
    }

    private static MemberDecision Campaign(string reason) => new(MemberStep.Campaign, reason);
}
