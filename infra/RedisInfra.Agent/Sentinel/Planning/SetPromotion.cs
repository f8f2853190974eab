using RedisInfra.Agent.Events.Planning;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel.Planning;

/// <summary>Tells a failover of a Sentinel set from a switchover, and from the election after a start.</summary>
public static class SetPromotion
{
    /// <summary>The role of a running member, and how the member got it; null while that isn't decided.</summary>
    /// <param name="last">The role in which the member was last seen.</param>
    /// <param name="self">The member.</param>
    /// <param name="set">What its peers have answered.</param>
    /// <param name="before">Their previous answers; null in a new agent, so that a promotion may be long past.</param>
    public static RoleChange? Explain(
        RoleState last, MemberReport self, SentinelObservation set, SentinelObservation? before)
    {
        if (self.IsSwitchingOver)
            return null;
        if (!self.IsMaster)
            return ExplainReplica(last, self, set);

        if (last.Master is not { Length: > 0 } host || host == self.Host)
            return RoleChange.ToMaster;

        // By now, the old master may have copied the data of this member.
        var election = before is { IsComplete: true } ? before : set;
        var isStartOfSet = last.Role == ServingRole.None && election.IsComplete;
        if (isStartOfSet && election.Members.Any(member => member.Host == host && member.Contents < self.Contents))
            return RoleChange.Failover(self.Host, host, PromotionCauses.DataLost);
        if (isStartOfSet)
            return RoleChange.ToMaster;

        var former = set.Members.FirstOrDefault(member => member.Host == host);
        var formerBefore = before?.Members.FirstOrDefault(member => member.Host == host);
        var failover = RoleChange.Failover(self.Host, host, CauseOfFailover(former, formerBefore));
        if (former is not { Phase: MemberPhase.Running })
            return failover;
        if (former.IsMaster || former.IsSwitchingOver)
            return null;

        // Only in a switchover does the old master follow the new master without having to join the set again.
        var mayHaveRejoined = before is null && former.Term.Master != host;
        return former.HasJoined && former.Upstream == self.Host && !mayHaveRejoined
            ? RoleChange.Switchover(self.Host, host, CauseOfSwitchover(former))
            : failover;
    }

    private static RoleChange ExplainReplica(RoleState last, MemberReport self, SentinelObservation set)
    {
        // While the agent reconnects a replica, the replica briefly follows an address that is no member.
        var followsMember = self.IsLinkUp || set.DeclaredMembers.Contains(self.Upstream);
        if (self.HasJoined && (followsMember ? self.Upstream : last.Master) is { } master)
            return RoleChange.ToReplica(last, master);
        return new(
            new(ServingRole.None, set.LatestTerm.Master), EventNames.Role,
            "the server has given up its role, and has to join the set again");
    }

    private static string CauseOfFailover(MemberReport? former, MemberReport? formerBefore)
    {
        // Since the election, the old master's server may have restarted, or its agent may have killed it for hanging.
        if (formerBefore?.Phase is MemberPhase.Unreachable)
            return PromotionCauses.Unresponsive;
        if (HasEnded(former) || HasEnded(formerBefore))
            return PromotionCauses.ServerEnded;
        return former is null ? PromotionCauses.Unreachable : PromotionCauses.Unresponsive;
    }

    private static bool HasEnded(MemberReport? member) => member?.Phase is MemberPhase.Stopped or MemberPhase.Loading;

    private static string CauseOfSwitchover(MemberReport former) => former switch
    {
        { IsLeaving: true } => PromotionCauses.PodStops,
        { HasDiskError: true } => PromotionCauses.DiskError,
        _ => PromotionCauses.Requested,
    };
}
