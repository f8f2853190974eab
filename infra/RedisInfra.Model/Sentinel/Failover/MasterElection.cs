using RedisInfra.Model.Diagnostics;
using static RedisInfra.Model.Sentinel.Failover.MemberDecision;

namespace RedisInfra.Model.Sentinel.Failover;

/// <summary>
/// Decides whether a member makes itself the master while none answers. A member that is loading, silent or away may
/// have data, and one that is silent or away may be the master.
/// </summary>
public static class MasterElection
{
    private static readonly string s_missing = "no master answers, and not all members do. One that loads or is away "
        + $"may have newer data. {DestructiveAdvice.DeleteVolume("that member", Evidence.None)}";

    /// <summary>The next step of a replica.</summary>
    public static MemberDecision Next(MemberTurn turn)
    {
        var (self, set) = (turn.Self, turn.Set);
        if (set.Running.Any(one => one.IsLinkUp && set.Running.All(other => other.Host != one.Upstream)))
            return Hold("no master answers, but a replica still has its link");
        if (set.Running.MaxBy(one => Rank(one, set))!.Host is var best && best != self.Host)
            return Hold($"no master answers, and {best} has the newest data of those that do");
        if (self.IsLeaving || turn.Others.Any(one => one.IsCandidate || one.IsHandingOver))
            return Hold("no master answers, and another member is about to become it");
        // Sentinels whose votes are split take 10 seconds to give up. If one has won, its term is the earlier one.
        if (set.IsPromoting && !HasSeenMasterEnd(self, set))
            return Hold(s_missing);

        // Each candidate says so before it asks again. So of two that hear each other, at least one gives up.
        var decision = Permission(turn);
        return decision.Step == MemberStep.Stand && decision == turn.Last
            ? decision with { Step = MemberStep.Promote, Term = turn.NextTerm } : decision;
    }

    private static MemberDecision Permission(MemberTurn turn)
    {
        var (self, set) = (turn.Self, turn.Set);
        if (set.IsComplete)
            return Stand("it has the newest data of all members");
        if (self.Contents != Contents.Keys)
            return Hold(s_missing);
        if (HasSeenMasterEnd(self, set))
            return Stand($"the server of {self.Term.Master} has ended, and it was up to date");
        if (set.Members.Any(one => one.Phase == MemberPhase.Loading && !self.Term.IsAfter(one.Term)))
            return Hold("no master answers, and a member that may have newer data loads it");
        if (set.Sentinels.Any(one => one.Term == set.Named && !one.IsMasterDown) && MayLead(set.Named.Master, set))
            return Hold($"{set.Named.Master} doesn't answer, but a Sentinel considers it up");
        // Its snapshot may be older than that of a replica.
        if (set.Latest.Master == self.Host && self.IsFromLog
            && IsMajority(set.Sentinels.Count(one => one.Term.Master == self.Host), set.DeclaredSentinels))
        {
            return turn.After(10, s_missing, Stand("the Sentinels haven't replaced it"));
        }

        // Nobody knows the last master, as after a destroy: the files of all that answer may be outdated.
        if (set.Named == Term.None && !set.Running.Any(member => member.HasJoined))
            return Hold(s_missing);

        // If all that answer have restarted, the master may have taken writes after they had stopped.
        var hasWitness = set.Running.Any(one => one.HasJoined || one.Host == set.Latest.Master);
        return hasWitness && IsMajority(set.Running.Count(), set.DeclaredMembers)
            ? turn.After(30, s_missing, Stand("it has the newest data of most members")) : Hold(s_missing);
    }

    /// <summary>Agents know at once what Sentinels only conclude after a long silence.</summary>
    private static bool HasSeenMasterEnd(MemberReport self, SentinelObservation set) =>
        self.HasJoined && !set.Latest.IsAfter(self.Term) && !set.DeclaredMembers.Any(host => MayLead(host, set))
        && set.Members.Any(old => old.Host == self.Term.Master && old.Phase != MemberPhase.Running
            && old.InSync?.Contains(self.Host) is true);

    private static bool MayLead(string host, SentinelObservation set) =>
        !set.Members.Any(member => member.Host == host && member.Phase != MemberPhase.Silent);

    /// <summary>
    /// Higher for newer data. The append-only file of a master has all writes of its term, but no offset. Its agent may
    /// not have noted the term that the Sentinels have promoted it for.
    /// </summary>
    private static (Contents, long Term, bool HasAll, long Offset, bool IsPromotable, int Order) Rank(
        MemberReport one, SentinelObservation set)
    {
        var hasLog = one is { IsFromLog: true, Contents: Contents.Keys };
        var term = hasLog && !one.HasJoined && set.Named.Master == one.Host
            ? Term.Latest([one.Term, set.Named]) : one.Term;
        return (one.Contents, term.Number, hasLog && term.Master == one.Host, one.Offset, one.IsPromotable,
            -set.DeclaredMembers.TakeWhile(host => host != one.Host).Count());
    }

    private static bool IsMajority(int count, IReadOnlyList<string> all) => 2 * count > all.Count;

    private static MemberDecision Stand(string reason) => new(MemberStep.Stand, reason);
}
