using static RedisInfra.Model.Sentinel.Failover.MemberDecision;

namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>
/// Decides whom a member of a Sentinel set copies, and when it leads, steps down and hands over. Every server starts as
/// a replica of nobody. Pure: SetSimulationTests runs it with faults at any moment.
/// </summary>
public static class MemberPlanner
{
    /// <summary>The time for which a handover pauses writes, if the replica doesn't catch up.</summary>
    public static readonly TimeSpan CatchUp = TimeSpan.FromSeconds(3);

    /// <summary>The time after which a pod stops even without <see cref="MemberStep.Stop"/>.</summary>
    public static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(25);

    /// <summary>Whether nothing can be wrong with a member, so that the others needn't be asked often.</summary>
    public static bool IsSettled(MemberReport self, int members, int port) =>
        self is { Phase: MemberPhase.Running, HasJoined: true, IsLeaving: false, IsHandingOver: false }
        && self.Term.ReplicationId == self.ReplicationId && self.Term.Master == (self.Upstream ?? self.Host)
        && (self.IsMaster ? !self.HasDiskError && self.InSync?.Count >= members - 1
            : self.IsLinkUp && self.UpstreamPort == port);

    /// <summary>Another member that has the set's keys, so that this one's aren't needed; null without one.</summary>
    public static string? CopyOf(MemberReport self, SentinelObservation set) =>
        set.Master is { Contents: Contents.Keys } master && master.Host != self.Host ? master.Host : null;

    /// <summary>Whether its master has paused writes, and waits for a replica to confirm that it has them.</summary>
    public static bool IsAwaited(MemberReport self, SentinelObservation set) =>
        self.IsLinkUp && set.Running.Any(member => member.IsHandingOver && member.Host == self.Upstream);

    /// <summary>The next step.</summary>
    public static MemberDecision Next(MemberTurn turn)
    {
        var self = turn.Self;
        if (self.IsHandingOver)
            return turn.After(5, "it hands over", new(MemberStep.AbortHandover, "the replica doesn't take over"));
        if (self is { IsLeaving: true, IsPromotable: true })
            return new(MemberStep.Decline, "its pod stops");
        var decision = !self.IsMaster ? AsReplica(turn) : turn.Set.Latest.Master == self.Host ? AsMaster(turn)
            : self.Term.Master == self.Host ? new(MemberStep.Detach, $"{turn.Set.Latest.Master} has replaced it")
            : AsPromoted(turn);
        // Proxies notice the new role meanwhile, and a handover to this member that is under way ends. A member that
        // doesn't answer may stay, and only have an agent that restarts.
        var seconds = turn.Set.Members.Count < turn.Set.DeclaredMembers.Count ? 5 : 1;
        return self.IsLeaving && decision.Step is MemberStep.Stay or MemberStep.Wait && !IsNeeded(turn)
            ? turn.After(seconds, "its pod stops", new(MemberStep.Stop, "no other member needs it")) : decision;
    }

    /// <summary>Whether members that stay may get the role from it, or anybody still takes it for the master.</summary>
    private static bool IsNeeded(MemberTurn turn)
    {
        var (self, set) = (turn.Self, turn.Set);
        return set.Members.Any(member => !member.IsLeaving) && (self.IsMaster || self.Term.Master == self.Host
            || turn.Others.Any(member => member.Upstream == self.Host)
            || set.Sentinels.Any(sentinel => sentinel.Term.Master == self.Host));
    }

    private static MemberDecision AsMaster(MemberTurn turn)
    {
        var (self, set) = (turn.Self, turn.Set);
        var term = set.Latest with { ReplicationId = self.ReplicationId! };
        // A Sentinel only changes its mind for a higher number.
        if (set.Sentinels.Any(one => one.Term.Number == term.Number && one.Term.Master != self.Host))
            return Note(turn.NextTerm, "a Sentinel names another master for the same term");
        if (term != self.Term)
            return Note(term, "it is the master");
        if (!self.HasJoined)
            return new(MemberStep.Join, "it is the master");
        if (!self.IsLeaving && !self.HasDiskError)
            return new(MemberStep.Stay, "it is the master");

        var why = self.IsLeaving ? "its pod stops" : "it can't write its files";
        var successor = turn.Others
            .Where(one => one is { IsLinkUp: true, IsPromotable: true, IsLeaving: false, HasDiskError: false })
            .Where(one => self.InSync!.Contains(one.Host)).MaxBy(one => one.Offset);
        return successor is null ? Hold($"{why}, but no replica can take over")
            : set.IsPromoting ? Hold($"{why}, and the Sentinels promote a replica")
            : new(MemberStep.HandOver, $"{why}, so {successor.Host} takes over") { Other = successor.Host };
    }

    /// <summary>A master without a term: a handover, a Sentinel or a person has just promoted it.</summary>
    private static MemberDecision AsPromoted(MemberTurn turn)
    {
        const string Unnamed = "it was promoted, but the Sentinels don't name it yet";
        var (self, set) = (turn.Self, turn.Set);
        if (turn.Others.Any(old => old.Host == set.Latest.Master && old.Upstream == self.Host && !old.IsHandingOver))
        {
            var since = set.Latest.IsAfter(self.Term) ? null : self.Term.CompleteSince ?? (long?)self.Term.Number;
            return Note(turn.NextTerm with { CompleteSince = since }, $"{set.Latest.Master} has handed over");
        }

        if (set.Master is { } master)
            return turn.After(5, Unnamed, new(MemberStep.Detach, $"{master.Host} is still the master"));
        var better = turn.Others.FirstOrDefault(one => one.Contents > self.Contents || one.Term.IsAfter(self.Term));
        if (better is not null)
            return turn.After(5, Unnamed, new(MemberStep.Detach, $"{better.Host} has newer data"));
        return self.Contents == Contents.Keys || set.IsComplete
            ? turn.After(15, Unnamed, Note(turn.NextTerm, "it was promoted, and no other master answers"))
            : turn.After(15, Unnamed, new(MemberStep.Detach, "it has no keys, and a member that is away may have"));
    }

    private static MemberDecision AsReplica(MemberTurn turn)
    {
        var (self, master) = (turn.Self, turn.Set.Master);
        // Without data it has nothing to lose, and copies the master like a new member.
        if (turn.Set.HasForeignTerm(self) && (master is null || self.Contents != Contents.Nothing))
        {
            return Hold("its files have a later term than the set, and are from another set: see \"If a member has the "
                + "files of another set\" in docs/explanation/sentinel-failover.md");
        }

        if (master is null)
        {
            return self.IsLinkUp && self.UpstreamPort != turn.Port ? Follow(self.Upstream!, "the port has changed")
                : turn.Others.FirstOrDefault(one => one.IsMaster) is { } other
                    ? Hold($"{other.Host} is a master, but not that of the latest term")
                    : MasterElection.Next(turn);
        }

        var isFollowing = self.Upstream == master.Host && self.UpstreamPort == turn.Port;
        if (isFollowing && self.IsLinkUp && self.ReplicationId == master.ReplicationId)
        {
            var term = turn.Set.Latest with { ReplicationId = master.ReplicationId! };
            return term != self.Term ? Note(term, $"it has the data of {master.Host}")
                : !self.HasJoined ? Join(turn, $"it has the data of {master.Host}")
                : new(MemberStep.Stay, $"it is a replica of {master.Host}");
        }

        if (WouldLoseData(self, master, turn.Set.Latest))
        {
            var reason = $"it doesn't copy {master.Host}, which is empty. To keep the data here, see \"If the newest "
                + "data was missing\" in docs/explanation/sentinel-failover.md";
            return self.HasJoined || self.Upstream == master.Host ? new(MemberStep.Detach, reason) : Hold(reason);
        }

        // Redis waits for a minute if it connects to an old address, or to a port that is just being closed.
        return !isFollowing ? Follow(master.Host, "it is the master")
            : master.Replicas!.Contains(self.Host) ? Hold($"it copies the data of {master.Host}")
            : turn.After(3, $"it connects to {master.Host}", Follow(master.Host, "the connection takes too long"));
    }

    /// <summary>
    /// Sentinels ask a master for its role every 10 seconds. So long they may consider a new one down, and would
    /// replace it with the first replica that they can promote, while it takes writes.
    /// </summary>
    private static MemberDecision Join(MemberTurn turn, string why) =>
        turn.Set.Sentinels.Any(one => one.IsMasterDown || one.HasSeenReplica || one.IsPromoting)
            ? turn.After(15, $"{why}, but a Sentinel doubts that master", new(MemberStep.Join, why))
            : new(MemberStep.Join, why);

    /// <summary>A master may only have less if it has had this member's data, and clients have deleted it.</summary>
    private static bool WouldLoseData(MemberReport self, MemberReport master, Term term) =>
        self.Contents > master.Contents && term.IsAfter(self.Term) && !(term.CompleteSince <= self.Term.Number)
        && self.ReplicationId != master.ReplicationId
        && !(self.ReplicationId == master.PreviousId && self.Offset <= master.PreviousOffset);

    private static MemberDecision Follow(string host, string why) =>
        new(MemberStep.Follow, $"it copies {host}: {why}") { Other = host };

    private static MemberDecision Note(Term term, string why) =>
        new(MemberStep.NoteTerm, $"{why}, in term {term.Number}") { Term = term };
}
