using RedisInfra.Agent.Events.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Decides to which replica a running master switches over. Redis pauses the master's writes until that replica has all
/// of them, so no write is lost, and clients don't wait for a timeout. ShardSimulationTests runs this planner.
/// </summary>
public static class SwitchoverPlanner
{
    /// <summary>The part of a stop in which open slots can finish their migration.</summary>
    private static readonly TimeSpan s_migrationTimeout = AgentTimeouts.ClusterStop / 2;

    /// <summary>
    /// During this time, other members notice that they are stopping too, and clients learn of the new master.
    /// </summary>
    private static readonly TimeSpan s_settleTime = TimeSpan.FromSeconds(1);

    /// <summary>A master may answer slowly, because its node is busy with many pods that stop at once.</summary>
    private static readonly TimeSpan s_masterReportTimeout = TimeSpan.FromSeconds(10);

    /// <summary>An order of this age will probably fail, and Redis then ends its own pause.</summary>
    private static readonly TimeSpan s_overdueOrder = NodeOrder.Timeout / 2;

    /// <summary>The next step.</summary>
    /// <param name="input">What the agent knows.</param>
    /// <param name="answers">The reports of the replicas that have answered, by their addresses.</param>
    public static NodeDecision Next(SwitchoverInput input, IReadOnlyDictionary<string, NodeReport> answers)
    {
        if (input.Self.Master is not null)
            return PlanReplica(input);

        // A replica doesn't know of open slots, so clients wouldn't find the keys that have moved already.
        // A request is only accepted while no run moves slots, so nobody would close the slots that are open then.
        var isOutOfTime = input.IsLeaving && input.Waited >= s_migrationTimeout;
        if (input.ClosedFor < s_settleTime && !isOutOfTime && !input.IsRequested)
            return Wait("the switchover waits until no slot is being moved");

        var decision = PlanMaster(input, answers, isOutOfTime);
        var hasFailed = input.IsHoldingWrites || input.Order?.Age >= s_overdueOrder;

        // The pod stops in any case, so its replica must get the chance to catch up.
        return input.IsLeaving && hasFailed && decision.Step == NodeStep.Wait
            ? new(NodeStep.PauseWrites, $"the pod stops, so writes wait: {decision.Reason}")
            : decision;
    }

    private static NodeDecision PlanMaster(
        SwitchoverInput input, IReadOnlyDictionary<string, NodeReport> answers, bool isOutOfTime)
    {
        if (input.Order is { } order && MayTakeEffect(order))
            return Wait($"{order.Replica} is being promoted");
        var candidates = input.Replicas.Where(IsWanted)
            .Where(host => MayBeWilling(answers.GetValueOrDefault(host)))
            .ToList();
        if (candidates.Count == 0)
        {
            var reason = input.WantedReplica is null ? "no replica can be promoted" : "that replica can't be promoted";
            return Finish(input, reason);
        }

        var current = candidates.Where(host => answers.GetValueOrDefault(host) is { IsLinkUp: true }).ToList();
        if (PreferRightClocks(input, current, answers).MaxBy(host => Rank(answers[host])) is not { } best)
            return AwaitReplicas(input, candidates);
        if (input.IsRequested && SkewOf(answers[best], input) is { } skew)
            return Wait(skew.Refusal($"the replica at {best}"));

        // In the end, a replica that refuses commands for some seconds is better than a stop without a switchover.
        if (!answers[best].CanReplaceMaster && !isOutOfTime)
            return Wait($"the replica at {best} regards the cluster as down");
        if (answers[best].WasJustElected)
            return Wait($"Redis only elects the replica at {best} once in four node timeouts");

        // Redis would refuse the order. A replica that has just started may replicate before it has this link.
        var lacksBusLink = answers[best].Nodes?.Find(input.Self.Id) is { IsConnected: false };
        if (input.IsRequested && lacksBusLink)
            return Wait($"the replica at {best} has no link to this master on the cluster bus");
        return Promote(input, best);

        bool IsWanted(string host) => input.WantedReplica is null
            || answers.GetValueOrDefault(host)?.Nodes?.Self?.Id.Value == input.WantedReplica;

        bool MayBeWilling(NodeReport? replica) =>
            replica is null || (replica.Follows(input.Self) && !Declines(replica) && !replica.HasDiskError);

        // As in Redis, cluster-replica-no-failover doesn't prevent a switchover that somebody has asked for.
        bool Declines(NodeReport replica) => input.IsRequested ? replica.IsLeaving : replica.Declines;

        // A promoted replica drops its link, and answers as a master, before this server's own line shows the change.
        // An order to another replica would then replace the new master at once.
        bool MayTakeEffect(NodeOrder given)
        {
            var replica = answers.GetValueOrDefault(given.Replica);
            var isPromoted = replica?.Nodes?.Self is { HasSlots: true };
            return given.Age < NodeOrder.Timeout && (isPromoted || MayBeWilling(replica));
        }
    }

    /// <summary>
    /// A master that has to switch over only passes a replica over for its clock if another replica can be promoted at
    /// once. Otherwise it could stop without a switchover, which loses writes.
    /// </summary>
    private static List<string> PreferRightClocks(
        SwitchoverInput input, List<string> replicas, IReadOnlyDictionary<string, NodeReport> answers)
    {
        var withRightClock = replicas.FindAll(host => SkewOf(answers[host], input) is null);
        return withRightClock.Any(host => input.IsRequested || IsReady(host)) ? withRightClock : replicas;

        bool IsReady(string host) =>
            input.InSync.Contains(host) && answers[host] is { CanReplaceMaster: true, WasJustElected: false };
    }

    private static ClockSkew? SkewOf(NodeReport replica, SwitchoverInput input) =>
        ClockSkew.Between(input.ServerTimeUsec, replica.ServerTimeUsec, input.QueryTime);

    private static (bool, bool, long) Rank(NodeReport replica) =>
        (!replica.WasJustElected, replica.CanReplaceMaster, replica.Offset);

    /// <summary>
    /// If a whole shard stops, its master takes writes until it shuts down, and then sends the last of them to the
    /// replicas that are still connected.
    /// </summary>
    private static NodeDecision PlanReplica(SwitchoverInput input)
    {
        if (input.Order?.Age < s_settleTime)
            return Wait("clients learn of the new master");
        if (input is { HasLink: true, IsMasterLeaving: true })
            return Wait("the master's pod stops too, so this replica waits for the last writes");
        var patience = input.IsMasterLeaving is null ? s_masterReportTimeout : s_settleTime;
        if (input.HasLink && input.Waited < patience)
            return Wait("the master's pod may be stopping too");
        return Finish(input, "it is a replica");
    }

    /// <summary>
    /// A pod can be evicted in the seconds before its cut-off or slow replica becomes unready. That replica may be
    /// elected when the master has stopped, so the master acknowledges no more writes, and waits for the replica.
    /// </summary>
    private static NodeDecision AwaitReplicas(SwitchoverInput input, List<string> replicas)
    {
        var hosts = string.Join(' ', replicas);
        return input.IsLeaving && !replicas.Any(input.InSync.Contains)
            ? new(NodeStep.PauseWrites, $"the pod stops, and the replicas {hosts} don't get its writes")
            : Wait($"the replicas {hosts} don't answer, or have lost their link to this master");
    }

    private static NodeDecision Promote(SwitchoverInput input, string replica)
    {
        var (reason, cause) = input switch
        {
            { IsLeaving: true } => ("the master's pod stops", PromotionCauses.PodStops),
            { RequestCause: { } requested } => ("a switchover was requested", requested),
            _ => ("the master can't write its files", PromotionCauses.DiskError),
        };
        return new(NodeStep.SwitchOver, $"{reason}, so the replica at {replica} is promoted", replica)
        {
            Cause = cause,
        };
    }

    private static NodeDecision Finish(SwitchoverInput input, string reason) =>
        new(input.IsLeaving ? NodeStep.Stop : NodeStep.Wait, reason);

    private static NodeDecision Wait(string reason) => new(NodeStep.Wait, reason);
}
