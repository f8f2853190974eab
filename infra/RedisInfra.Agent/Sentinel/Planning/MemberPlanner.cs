using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Diagnostics;
using static RedisInfra.Agent.Sentinel.Planning.MemberDecision;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>
/// Decides which master a member of a Sentinel set follows, and when the member is promoted, steps down or switches
/// over. Every server starts as a replica of nobody. SetSimulationTests runs this planner with faults at any moment.
/// </summary>
public static class MemberPlanner
{
    /// <summary>The time for which a switchover pauses writes, if the replica doesn't catch up.</summary>
    public static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(3);

    /// <summary>After this time, a former master listens again, even if no successor has been announced.</summary>
    private static readonly TimeSpan s_longestLockout = TimeSpan.FromSeconds(5);

    private const string PromotedWithoutQuorum = "this member was promoted, but it is cut off from most Sentinels";

    /// <summary>Whether nothing can be wrong with a member, so that its peers needn't be queried often.</summary>
    public static bool IsSettled(MemberReport self, IReadOnlyList<string> members, int port)
    {
        if (self is not { Phase: MemberPhase.Running, HasJoined: true, IsLeaving: false, IsSwitchingOver: false })
            return false;
        var isTermCurrent =
            self.Term.ReplicationId == self.ReplicationId && self.Term.Master == (self.Upstream ?? self.Host);
        if (self.IsMaster)
        {
            var areAllInSync = members.All(host => host == self.Host || self.InSync!.Contains(host));
            return isTermCurrent && !self.HasDiskError && areAllInSync;
        }

        return isTermCurrent && self.IsLinkUp && self.UpstreamPort == port;
    }

    /// <summary>
    /// The host of the master, if it is another member and has keys, so that this member's files aren't needed;
    /// otherwise null.
    /// </summary>
    public static string? CopyOf(MemberReport self, SentinelObservation set) =>
        set.Master is { Contents: Contents.Keys } master && master.Host != self.Host ? master.Host : null;

    /// <summary>The host of another member that has data or is loading its files; null if there is none.</summary>
    /// <param name="bytesToCut">What a repair removes from this member's files. Who lacks more doesn't count.</param>
    public static string? PeerWithData(MemberReport self, SentinelObservation set, long bytesToCut) => set.Members
        .Where(member => member.MissingBytes <= bytesToCut)
        .Where(member => member is { Phase: MemberPhase.Loading }
            or { Phase: not MemberPhase.Stopped, Contents: not Contents.Nothing })
        .Select(member => member.Host)
        .FirstOrDefault(host => host != self.Host);

    /// <summary>Whether this replica's master has paused writes, and waits for a replica to confirm them.</summary>
    public static bool IsAwaited(MemberReport self, SentinelObservation set) =>
        self.IsLinkUp && set.RunningMembers.Any(member => member.IsSwitchingOver && member.Host == self.Upstream);

    /// <summary>Whether this replica finds no master, and too few pods for an election.</summary>
    public static bool CannotElect(MemberReport self, SentinelObservation set) =>
        self.Phase == MemberPhase.Running && !set.HasQuorum && !set.RunningMembers.Any(member => member.IsMaster)
        && set.LatestTerm != Term.None;

    /// <summary>
    /// Whether a member that has locked its clients out may listen again: it has stayed the master, or no Sentinel
    /// sends writers to it any more.
    /// </summary>
    public static bool MayAdmitClients(MemberReport self, SentinelObservation set, TimeSpan lockedOutFor)
    {
        if (self is not { Phase: MemberPhase.Running, IsSwitchingOver: false })
            return false;
        var isStillNamed = set.Sentinels.Any(sentinel => sentinel.Term.Master == self.Host);
        return self.IsMaster || !isStillNamed || lockedOutFor >= s_longestLockout;
    }

    /// <summary>The next step of a member whose server is running.</summary>
    public static MemberDecision Next(MemberInput input)
    {
        var self = input.Self;
        if (self.IsSwitchingOver)
            return input.After(5, "it switches over", new(MemberStep.AbortSwitchover, "the replica isn't promoted"));
        var isLastSuccessor = IsLastSuccessor(input);
        if (self is { IsLeaving: true, IsPromotable: true } && !isLastSuccessor)
            return new(MemberStep.Decline, "its pod stops");
        if (isLastSuccessor && !self.IsPromotable)
            return new(MemberStep.Join, "no other replica has all writes");

        var decision = PlanRole(input);
        var isIdle = decision.Step is MemberStep.Stay or MemberStep.Wait;
        if (!self.IsLeaving || !isIdle || isLastSuccessor || IsNeeded(input))
            return decision;

        // A master takes writes until it shuts down, and then sends the last of them to its connected replicas.
        var haveAllAnswered = input.Set.Members.Count >= input.Set.DeclaredMembers.Count;
        var isSetStopping = haveAllAnswered && input.Set.Members.All(member => member.IsLeaving);
        if (isSetStopping && self.IsLinkUp && input.Set.DeclaredMembers.Contains(self.Upstream))
            return Hold("the master's pod stops too, so this replica waits for the last writes");

        // During this delay, proxies notice the new role, and a switchover to this member that is under way ends. The
        // delay is longer if a member doesn't answer, because perhaps only its agent is restarting.
        return input.After(haveAllAnswered ? 1 : 5, "its pod stops", new(MemberStep.Stop, "no other member needs it"));
    }

    /// <summary>
    /// The step for a switchover that an update or a person has asked for: <see cref="MemberStep.SwitchOver"/>,
    /// <see cref="MemberStep.Stay"/> if there is nothing left to do, or <see cref="MemberStep.Wait"/> to refuse.
    /// </summary>
    /// <param name="input">The member and its set.</param>
    /// <param name="replica">The host to promote; null for the replica with the most data.</param>
    public static MemberDecision PlanRequestedSwitchover(MemberInput input, string? replica)
    {
        var self = input.Self;
        if (self.IsSwitchingOver)
            return Hold("a switchover is already under way");
        if (input.Set.Master is { } master && master.Host == replica)
            return new(MemberStep.Stay, $"{replica} is already the master");
        if (input.Set.Master?.Host != self.Host || !self.HasJoined)
            return Hold("it isn't the master");
        if (FindSuccessor(input, replica) is { } successor && input.SkewOf(successor) is { } skew)
            return Hold(skew.Refusal(successor.Host));
        return PlanSwitchover(input, "a switchover was requested", replica);
    }

    private static MemberDecision PlanRole(MemberInput input)
    {
        var self = input.Self;
        var latestMaster = input.Set.LatestTerm.Master;
        if (!self.IsMaster)
            return PlanReplica(input);
        if (latestMaster == self.Host)
            return PlanMaster(input);
        if (self.Term.Master == self.Host && !IsPromotedAgain(input))
            return new(MemberStep.Detach, $"{latestMaster} has replaced this member as the master");
        return PlanPromoted(input);
    }

    /// <summary>
    /// Whether a former master has been promoted in place of its successor, whose term it has never recorded. Every
    /// promotion changes the replication id, and the Sentinels only name the member a moment later.
    /// </summary>
    private static bool IsPromotedAgain(MemberInput input) =>
        input.Set.Master is null && input.Self.ReplicationId != input.Self.Term.ReplicationId;

    /// <summary>
    /// Whether a leaving member must keep running: it is the master or is still regarded as the master, and some other
    /// member isn't leaving. A master also waits for a replica that is cut off, which may return for a switchover.
    /// </summary>
    private static bool IsNeeded(MemberInput input)
    {
        var self = input.Self;
        var unreachable = input.Set.DeclaredMembers.Except(input.Set.Members.Select(member => member.Host));
        if (self.IsMaster && unreachable.Intersect(self.Replicas!).Any())
            return true;

        var countsAsMaster = self.IsMaster
            || self.Term.Master == self.Host
            || input.Others.Any(member => member.Upstream == self.Host)
            || input.Set.Sentinels.Any(sentinel => sentinel.Term.Master == self.Host);
        return countsAsMaster && input.Set.Members.Any(member => !member.IsLeaving);
    }

    /// <summary>
    /// Whether this leaving replica is the only one that could replace the master without a loss, while another
    /// replica is connecting. If it left now and the master ended, Sentinels would promote the replica that is behind.
    /// </summary>
    private static bool IsLastSuccessor(MemberInput input)
    {
        if (input.Self is not { IsLeaving: true, IsMaster: false, HasJoined: true, IsBarred: false } self)
            return false;
        var staying = input.Others.Where(member => member is { IsMaster: false, IsLeaving: false }).ToList();
        return staying.Any(replica => replica.IsPromotable) && !staying.Any(IsCurrent);

        // While a master takes writes, an equal offset only lasts until the next write.
        bool IsCurrent(MemberReport replica) => self.IsLinkUp
            ? replica.IsLinkUp && replica.Upstream == self.Upstream
            : replica.IsPromotable && (replica.ReplicationId != self.ReplicationId || replica.Offset >= self.Offset);
    }

    private static MemberDecision PlanMaster(MemberInput input)
    {
        var self = input.Self;
        var term = input.Set.LatestTerm with { ReplicationId = self.ReplicationId! };

        // A Sentinel only accepts another master with a higher term.
        var isDisputed = input.Set.Sentinels
            .Any(sentinel => sentinel.Term.Number == term.Number && sentinel.Term.Master != self.Host);
        if (isDisputed)
            return RecordTerm(input.NextTerm, "a Sentinel names another master for the same term");
        if (term.IsAfter(self.Term))
            return PlanElected(input);
        if (input.Set.MayLostPodsBeAfter(term) && input.Set.HasQuorum)
            return RecordTerm(input.NextTerm, "this member must stay the master when the lost pods return");
        if (term != self.Term)
            return RecordTerm(term, "it is the master");
        if (!self.HasJoined)
            return new(MemberStep.Join, "it is the master");
        if (self.IsLeaving)
            return PlanSwitchover(input, "the master's pod stops");
        if (self.HasDiskError)
            return PlanSwitchover(input, "the master can't write its files");
        return new(MemberStep.Stay, "it is the master");
    }

    /// <summary>
    /// Decides for a master that the Sentinels have just elected. Sentinels only add 1 to the last term that they know,
    /// and an agent that is cut off may have begun a term that they never learned. That term would win when the
    /// partition ends, so the elected master begins a term of its own.
    /// </summary>
    private static MemberDecision PlanElected(MemberInput input)
    {
        if (!input.Set.HasQuorum)
            return Hold(PromotedWithoutQuorum);

        // The candidate either gives up, or has already decided to promote itself, and must then have the later term.
        if (input.Others.FirstOrDefault(member => member.IsCandidate) is { } candidate)
            return Hold($"the Sentinels have elected this member, but {candidate.Host} may be promoting itself");
        return RecordTerm(input.NextTerm, "the Sentinels have elected this member");
    }

    private static MemberReport? FindSuccessor(MemberInput input, string? wanted) => input.Others
        .Where(replica => wanted is null || replica.Host == wanted)
        .Where(replica => replica is { IsLinkUp: true, IsPromotable: true, IsLeaving: false, HasDiskError: false })
        .Where(replica => input.Self.InSync!.Contains(replica.Host))
        .MaxBy(replica => (HasRightClock: input.SkewOf(replica) is null, replica.Offset));

    private static MemberDecision PlanSwitchover(MemberInput input, string cause, string? wanted = null)
    {
        if (FindSuccessor(input, wanted) is not { } successor)
            return Hold($"{cause}, but {(wanted is null ? "no replica can" : $"{wanted} can't")} be promoted");

        // The successor's term would be later than the term of a master that the other side has elected.
        if (!input.Set.HasQuorum)
            return Hold($"{cause}, but this member is cut off from most Sentinels");
        if (input.Set.IsPromoting)
            return Hold($"{cause}, and the Sentinels promote a replica");
        return new(MemberStep.SwitchOver, $"{cause}, so {successor.Host} is promoted") { Other = successor.Host };
    }

    /// <summary>
    /// Decides for a master that has no term yet, because a switchover, a Sentinel or a person has just promoted it.
    /// </summary>
    private static MemberDecision PlanPromoted(MemberInput input)
    {
        const string Unnamed = "this member was promoted, but the Sentinels don't name it yet";
        var self = input.Self;
        var set = input.Set;
        var latest = set.LatestTerm;
        var isFollowedByOldMaster = input.Others
            .Any(member => member.Host == latest.Master && member.Upstream == self.Host && !member.IsSwitchingOver);
        if ((isFollowedByOldMaster || HasMasterLeftAfterSwitchover(input)) && set.HasQuorum)
        {
            var hasMissedTerm = latest.IsAfter(self.Term);
            long? completeSince = hasMissedTerm ? null : self.Term.CompleteSince ?? self.Term.Number;
            var term = input.NextTerm with { CompleteSince = completeSince };
            return RecordTerm(term, $"{latest.Master} has switched over");
        }

        if (set.Master is { } master)
            return input.After(5, Unnamed, new(MemberStep.Detach, $"{master.Host} is still the master"));
        var newer = input.Others
            .FirstOrDefault(member => member.Contents > self.Contents || member.Term.IsAfter(self.Term));
        if (newer is not null)
            return input.After(5, Unnamed, new(MemberStep.Detach, $"{newer.Host} has newer data"));
        if (!set.HasQuorum)
            return Hold(PromotedWithoutQuorum);
        if (self.Contents == Contents.Keys || set.IsComplete)
            return input.After(15, Unnamed, RecordTerm(input.NextTerm, "it was promoted, and no other master answers"));
        return input.After(15, Unnamed, new(MemberStep.Detach, "this member is empty, and another may have keys"));
    }

    /// <summary>
    /// Whether the old master can't confirm its switchover to this member, because its pod or its agent has ended.
    /// Sentinels never elect a member that already is a master. So unless this member begins its term before they miss
    /// the old master, they promote another replica, which may lack writes.
    /// </summary>
    private static bool HasMasterLeftAfterSwitchover(MemberInput input)
    {
        var self = input.Self;
        var set = input.Set;
        var oldMaster = set.LatestTerm.Master;
        var isUpToDate = self is { HasJoined: true, Contents: Contents.Keys } && !set.LatestTerm.IsAfter(self.Term);
        var hasOldMasterLeft = !set.Members.Any(member =>
            member.Host == oldMaster && member.Phase is MemberPhase.Running or MemberPhase.Unreachable);

        // A replica that still has its link shows that the old master runs.
        var isUnrivaled = input.Others.All(member =>
            member is { IsMaster: false, IsCandidate: false, IsLinkUp: false } && member.Offset <= self.PreviousOffset);

        // Sentinels that consider the old master up haven't promoted this member.
        var unsuspecting = set.Sentinels.Count(sentinel => sentinel.Term.Master == oldMaster && !sentinel.IsMasterDown);
        var isNoElection = set.IsSentinelMajority(unsuspecting) && !set.IsPromoting;
        return isUpToDate && hasOldMasterLeft && isUnrivaled && isNoElection;
    }

    private static MemberDecision PlanReplica(MemberInput input)
    {
        var self = input.Self;
        var master = input.Set.Master;

        // A member without data has nothing to lose, and copies the master like a new member.
        var mayCopyAnyway = master is not null && self.Contents == Contents.Nothing;
        if (input.Set.HasForeignTerm(self) && !mayCopyAnyway)
        {
            return Hold("its files have a later term than the set, and are from another set: see "
                + Docs.Link("docs/runbooks/volumes.md#files-of-another-set"));
        }

        if (master is not null)
            return PlanFollowing(input, master);
        if (self.IsLinkUp && self.UpstreamPort != input.Port)
            return Follow(self.Upstream!, "the port has changed");
        if (input.Others.FirstOrDefault(member => member.IsMaster) is { } otherMaster)
            return Hold($"{otherMaster.Host} is a master, but a later term has another master");
        return MasterElection.Next(input);
    }

    private static MemberDecision PlanFollowing(MemberInput input, MemberReport master)
    {
        var self = input.Self;

        // A pod that somebody has added by hand must not replace the master, because the next update removes it.
        var isNewcomer = !self.HasJoined && self.Upstream != master.Host;
        if (isNewcomer && !input.Set.DeclaredMembers.Contains(self.Host))
            return Hold("this pod isn't declared, so it doesn't join the set");

        var isFollowing = self.Upstream == master.Host && self.UpstreamPort == input.Port;
        if (isFollowing && self.IsLinkUp && self.ReplicationId == master.ReplicationId)
        {
            var term = input.Set.LatestTerm with { ReplicationId = master.ReplicationId! };
            if (term != self.Term)
                return RecordTerm(term, $"this replica has the data of {master.Host}");
            if (!self.HasJoined)
                return Join(input, $"this replica has the data of {master.Host}");
            return new(MemberStep.Stay, $"it is a replica of {master.Host}");
        }

        if (WouldLoseData(self, master, input.Set.LatestTerm))
        {
            var reason = $"it doesn't copy {master.Host}, which is empty. To keep the data here, see "
                + Docs.Link("docs/runbooks/volumes.md#the-master-is-empty");
            var isAtRisk = self.HasJoined || self.Upstream == master.Host;
            return isAtRisk ? new(MemberStep.Detach, reason) : Hold(reason);
        }

        if (!isFollowing)
            return Follow(master.Host, "that member is the master");

        // After a cut, TCP may wait for as long again before it retransmits. A new connection works at once.
        if (self.IsLinkStale)
            return input.After(3, $"it doesn't hear {master.Host}", Follow(master.Host, "its connection hangs"));
        if (master.Replicas!.Contains(self.Host))
            return Hold($"it copies the data of {master.Host}");

        // Redis waits for a minute if it connects to an old address, or to a port that is just being closed.
        return input.After(3, $"it connects to {master.Host}", Follow(master.Host, "the last attempt hangs"));
    }

    /// <summary>
    /// Sentinels ask a master for its role every 10 seconds. Until then they may consider a new master down, and would
    /// replace it, while it takes writes, with the first replica that they are allowed to promote.
    /// </summary>
    private static MemberDecision Join(MemberInput input, string reason)
    {
        var join = new MemberDecision(MemberStep.Join, reason);
        var isMasterDoubted = input.Set.Sentinels
            .Any(sentinel => sentinel.IsMasterDown || sentinel.HasSeenReplica || sentinel.IsPromoting);
        return isMasterDoubted ? input.After(15, $"{reason}, but a Sentinel considers that master down", join) : join;
    }

    /// <summary>
    /// Whether copying the master would lose data. A master may only hold less than this member if it once had this
    /// member's data, and clients have deleted that data since.
    /// </summary>
    private static bool WouldLoseData(MemberReport self, MemberReport master, Term term)
    {
        var hasMissedFailover = term.IsAfter(self.Term) && !(term.CompleteSince <= self.Term.Number);
        var isPartOfMastersHistory = self.ReplicationId == master.ReplicationId
            || (self.ReplicationId == master.PreviousId && self.Offset <= master.PreviousOffset);
        return self.Contents > master.Contents && hasMissedFailover && !isPartOfMastersHistory;
    }

    private static MemberDecision Follow(string host, string reason) =>
        new(MemberStep.Follow, $"this member connects to {host} as a replica, because {reason}") { Other = host };

    private static MemberDecision RecordTerm(Term term, string reason) =>
        new(MemberStep.RecordTerm, $"{reason}, in term {term.Number}") { Term = term };
}
