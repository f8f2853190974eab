namespace RedisInfra.Model.Cluster.Members;

/// <summary>
/// Decides to which replica a running master hands over. Redis pauses its writes until that one has them all, so none
/// is lost, and clients don't wait for a timeout. Pure: ShardSimulationTests runs it.
/// </summary>
public static class HandoverPlanner
{
    /// <summary>The time after which a pod stops even without <see cref="NodeStep.Stop"/>.</summary>
    public static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(40);

    /// <summary>The part of that time in which slots that are being moved can be finished.</summary>
    private static readonly TimeSpan s_slotsWithin = StopWithin / 2;

    /// <summary>In this time, other members notice that they stop too, and clients learn of the new master.</summary>
    private static readonly TimeSpan s_settled = TimeSpan.FromSeconds(1);

    /// <summary>The next step.</summary>
    /// <param name="turn">What the agent knows.</param>
    /// <param name="answers">By address, of the replicas that have answered.</param>
    public static NodeDecision Next(HandoverTurn turn, IReadOnlyDictionary<string, NodeReport> answers)
    {
        if (turn.Self.Master is not null)
            return turn.Order?.Age < s_settled ? Wait("clients learn of the new master") : End(turn, "it is a replica");

        // A replica doesn't know of open slots, so clients wouldn't find the keys that have moved already.
        if (turn.ClosedFor < s_settled && !(turn.IsLeaving && turn.Waited >= s_slotsWithin))
            return Wait("it waits until no slot is being moved");

        var willing = turn.Replicas.Where(host => answers.GetValueOrDefault(host) is not { } report
            || (report.Follows(turn.Self) && !report.Declines && !report.HasDiskError)).ToList();
        if (turn.Order is { } order && order.Age < NodeOrder.Lasts && willing.Contains(order.Replica))
            return Wait($"{order.Replica} takes over");
        if (willing is [])
            return End(turn, "no replica can take over");
        return willing.Where(answers.ContainsKey).MaxBy(host => answers[host].Offset) is { } best
            ? new(NodeStep.HandOver, $"{(turn.IsLeaving ? "its pod stops" : "it can't write its files")}, "
                + $"so {best} takes over", best)
            : Wait($"no answer from its replicas {string.Join(' ', willing)}");
    }

    private static NodeDecision End(HandoverTurn turn, string reason) =>
        new(turn.IsLeaving ? NodeStep.Stop : NodeStep.Wait, reason);

    private static NodeDecision Wait(string reason) => new(NodeStep.Wait, reason);
}
