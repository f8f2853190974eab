using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Diagnostics;
using Answers = System.Collections.Generic.IReadOnlyDictionary<string, RedisInfra.Model.Cluster.Members.NodeReport>;

namespace RedisInfra.Model.Cluster.Members;

/// <summary>
/// Decides when a member of a Redis Cluster starts. Replicas copy whatever their master has (redis.io, "Replication"),
/// so a master that lacks data only starts when one of them has taken over. Pure: ShardSimulationTests runs it.
/// </summary>
public static class StartPlanner
{
    private const int OthersAtOnce = 10;

    /// <summary>Votes take milliseconds, unless most masters are gone.</summary>
    private static readonly TimeSpan s_votesWithin = TimeSpan.FromSeconds(1);

    /// <summary>The members whose answers <see cref="Next"/> needs.</summary>
    public static IReadOnlyList<string> Hosts(StartTurn turn) => turn switch
    {
        // Also itself, because others will only find it if its name leads here.
        { Known.IsMember: false, Saved: SavedData.None } => [turn.Names.Host, .. turn.Names.Mates, .. SomeOthers(turn)],
        { Known.Self.HasSlots: true, Saved.IsEmpty: true, IsElectionOver: true } =>
            [.. turn.Shard, .. SomeOthers(turn)],
        { Saved: SavedData.Log, Mark: null } => [],
        { Known.Self.HasSlots: true } or { Saved: SavedData.None or SavedData.Damaged } => turn.Shard,
        _ => [],
    };

    /// <summary>The next step.</summary>
    /// <param name="turn">What the agent knows.</param>
    /// <param name="answers">By host, of those that have answered.</param>
    public static NodeDecision Next(StartTurn turn, Answers answers) => turn switch
    {
        { Known.IsMember: false, Saved: SavedData.None } => Recall(turn.Names, answers),
        { Known: { IsMember: true, Self: { HasSlots: true } self } } =>
            Follow(turn, self, answers) ?? Yield(turn, self, answers),
        { Known.Self: { Master: not null } self, Saved: SavedData.None } => Confirm(turn, self, answers),
        _ => new(NodeStep.Start, "no replica can lose data by it"),
    };

    /// <summary>The member of the shard that is its master and has data. A replica may be outdated.</summary>
    public static string? CopyOf(NodeTable known, Answers answers) => answers.FirstOrDefault(
        answer => answer.Value is { HasData: true, Nodes.Self: { HasSlots: true } other }
            && known.Mates.Any(mate => mate.Id == other.Id)
            && (known.Self is not { HasSlots: true } self || other.ConfigEpoch > self.ConfigEpoch)).Key;

    private static string[] SomeOthers(StartTurn turn) =>
        turn.Names.Others.Chunk(OthersAtOnce).ToList() is [_, ..] groups ? groups[turn.Round % groups.Count] : [];

    /// <summary>
    /// If it has lost its disk, others know it by its name. It is only new if its whole shard has answered. Until then
    /// it isn't ready, or an update would go on with the next pod, which may be the last one with the data.
    /// </summary>
    private static NodeDecision Recall(MemberNames names, Answers answers)
    {
        var members = answers.Where(answer => !IsOutsider(answer.Value, answers));
        foreach (var (host, report) in members.OrderByDescending(answer => answer.Value.Nodes?.CurrentEpoch))
        {
            var lines = report.Nodes?.Lines ?? [];
            var identities = lines.Where(line => !line.IsMyself && names.Of(line) == names.Host);
            if (identities.MaxBy(line => line.PongReceivedMs) is { } self)
            {
                var owner = lines.LastOrDefault(line => line.HasSlots && names.Mates.Contains(names.Of(line)));
                return new(NodeStep.Recall, $"this member has lost its disk: {host} knows it as {self.Id}")
                {
                    Nodes = report.Nodes!.For(self, owner),
                };
            }
        }

        var silent = names.Mates.Prepend(names.Host)
            .Where(host => answers.GetValueOrDefault(host) is not ({ IsNew: true } or { Nodes: not null })).ToList();
        return silent is [] ? new(NodeStep.Start, "this member is new")
            : Wait($"this member is new or has lost its disk. No answer from {string.Join(' ', silent)}");
    }

    /// <summary>
    /// Whether most members that have answered don't know this one. It may have started with the nodes.conf of an
    /// earlier cluster, whose members had the same names and may have had higher epochs.
    /// </summary>
    private static bool IsOutsider(NodeReport report, Answers answers)
    {
        var tables = answers.Values.Select(answer => answer.Nodes).OfType<NodeTable>().Where(nodes => nodes.IsMember)
            .ToList();
        var unaware = tables.Count(nodes => nodes.Find(report.Nodes?.Self?.Id) is null);
        return 2 * unaware > tables.Count;
    }

    /// <summary>
    /// The member from which an empty replica has its nodes.conf may have missed its election. Others would then tell
    /// it that it is the master. The wait has no limit: without its master, it has nothing to do anyway.
    /// </summary>
    private static NodeDecision Confirm(StartTurn turn, NodeRecord self, Answers answers)
    {
        var epoch = turn.Known.Find(self.Master)?.ConfigEpoch ?? 0;
        foreach (var (host, report) in answers)
        {
            if (report.Nodes?.Find(self.Id) is { HasSlots: true } elected && elected.ConfigEpoch > epoch)
                return new(NodeStep.Recall, $"{host} has it as master") { Nodes = report.Nodes.For(elected, null) };
        }

        var silent = turn.Mates.Where(mate => AnswerOf(turn.Names, mate, answers) is null)
            .Select(turn.Names.Of).ToList();
        return silent is [] || answers.Values.Any(report => report.Nodes?.Self is { HasSlots: true } master
            && master.ConfigEpoch >= epoch && turn.Mates.Any(mate => mate.Id == master.Id))
            ? new(NodeStep.Start, "it has no data, and copies its master")
            : Wait($"this replica has no data. No answer from {string.Join(' ', silent)}");
    }

    /// <summary>Null unless another member of its shard has its slots now.</summary>
    private static NodeDecision? Follow(StartTurn turn, NodeRecord self, Answers answers)
    {
        // Otherwise a former master with an older epoch learns of this one's election, and becomes its replica.
        var isForgotten = turn.Saved.IsEmpty && turn.Shard.All(answers.ContainsKey)
            && answers.Any(answer => !turn.Shard.Contains(answer.Key) && answer.Value.Nodes is not null)
            && !answers.Values.Any(report => report.Nodes?.Find(self.Id) is { HasSlots: true });
        return (
            from nodes in answers.Values.Select(report => report.Nodes)
            where nodes?.Find(self.Id) is { HasSlots: false }
            from owner in nodes!.Lines
            where owner.HasSlots && (owner.ConfigEpoch > self.ConfigEpoch || isForgotten)
            let name = turn.Names.Of(owner)
            where turn.Shard.Contains(name)
            orderby owner.ConfigEpoch descending
            select new NodeDecision(NodeStep.Recall, $"{name} has taken over, so this member follows it")
            {
                Nodes = nodes.For(nodes.Find(self.Id)!, owner),
            }).FirstOrDefault();
    }

    private static NodeDecision Yield(StartTurn turn, NodeRecord self, Answers answers)
    {
        var silent = turn.Mates.Where(mate => IsSilent(turn.Names, self, mate, answers))
            .Select(turn.Names.Of).ToList();
        var (best, report) = answers.Where(answer => answer.Value.Follows(self) && IsBetter(turn, answer.Value))
            .OrderByDescending(answer => answer.Value.Offset).ThenByDescending(one => one.Key == turn.Order?.Replica)
            .ThenBy(answer => answer.Value.Declines).FirstOrDefault();

        // Nobody else can be the master, and the replica would claim exactly the slots that this one has.
        var isCertain = report is { IsLinkUp: false, Declines: false, HasDiskError: false } && silent is []
            && !self.HasOpenSlots && self.Slots.Equals(report.Nodes!.Find(self.Id)?.Slots);
        var lacksData = turn.Saved is SavedData.None or SavedData.Snapshot;
        if (best is not null && (turn.IsElectionOver ? lacksData : isCertain))
            return Promote(turn, best);
        if (turn.Order is { } order && order.Age <= NodeOrder.Lasts + s_votesWithin)
            return Wait($"{order.Replica} may still take over");

        // A snapshot is better than waiting for ever. Without any data, a replica that returns would lose its own.
        var awaited = turn.Saved.IsEmpty || !turn.IsElectionOver ? silent : [];
        return !lacksData || (best is null && awaited is []) ? new(NodeStep.Start, "no replica has more data")
            : Wait("this master lacks data and waits for a replica to take over: "
                + string.Join(' ', awaited.Prepend(best).OfType<string>())
                + (turn.IsElectionOver ? $". {DestructiveAdvice.DeleteVolume("that replica", Evidence.None)}" : ""));
    }

    private static NodeDecision Promote(StartTurn turn, string best) => turn.Order switch
    {
        { } order when order.Age < (order.Replica == best ? s_votesWithin : NodeOrder.Lasts + s_votesWithin) =>
            Wait($"{order.Replica} may still take over"),
        null when !turn.IsElectionOver =>
            new(NodeStep.Elect, $"the master has ended, and {best} has the most data", best),
        _ => new(NodeStep.TakeOver, $"no replica was elected, so {best} takes over now", best),
    };

    /// <summary>Whether the shard loses less, or nothing, if this replica is its master.</summary>
    private static bool IsBetter(StartTurn turn, NodeReport replica) => turn.Saved switch
    {
        { IsEmpty: true } => replica.HasData,
        SavedData.Snapshot saved when !replica.HasRestarted => replica.HasData && replica.Offset > saved.Offset,
        // It may have loaded a history that the shard has given up. A master that is long alone saves no offset.
        SavedData.Snapshot saved => replica.HasData && saved.ReplicationId is not null
            && Math.Max(replica.OffsetIn(saved.ReplicationId), replica.OffsetIn(turn.ReplicationId)) > saved.Offset,
        SavedData.Log log => turn.Mark?.IsReachedBy(replica, log) is true,
        _ => turn.Mark?.IsReachedBy(replica) is true,
    };

    /// <summary>Whether it may have data, and doesn't say so as a replica of this master.</summary>
    private static bool IsSilent(MemberNames names, NodeRecord self, NodeRecord mate, Answers answers) =>
        AnswerOf(names, mate, answers) switch
        {
            null => true,
            // For a while, a name may lead to the pod of another member.
            { Nodes.Self: { } other } when other.Id != mate.Id =>
                names.Of(other) != names.Of(mate) && names.Mates.Concat(names.Others).Contains(names.Of(other)),
            // It will learn that this one was elected, and follow it.
            var report => report.HasData && !report.Follows(self) && report.Nodes?.Find(self.Id) is { HasSlots: false },
        };

    /// <summary>By its id if possible, because nodes.conf may lack its name, and have an old address.</summary>
    private static NodeReport? AnswerOf(MemberNames names, NodeRecord mate, Answers answers) =>
        answers.Values.FirstOrDefault(report => report.Nodes?.Self?.Id == mate.Id)
        ?? answers.GetValueOrDefault(names.Of(mate));

    private static NodeDecision Wait(string reason) => new(NodeStep.Wait, reason);
}
