using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.ClusterNodes;
using Answers = System.Collections.Generic.IReadOnlyDictionary<string, RedisInfra.Agent.Cluster.Planning.NodeReport>;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Decides when a member of a Redis Cluster starts. Replicas copy whatever their master has (redis.io, "Replication"),
/// so a master that lacks data only starts after one of its replicas was promoted. ShardSimulationTests runs this
/// planner with faults at any moment.
/// </summary>
public static class StartPlanner
{
    private const int MaxOthersPerRound = 10;

    /// <summary>Votes take milliseconds, unless most masters are gone.</summary>
    private static readonly TimeSpan s_voteTimeout = TimeSpan.FromSeconds(1);

    /// <summary>After this time, an order to a replica can't lead to a promotion any more.</summary>
    private static readonly TimeSpan s_orderTimeout = NodeOrder.Timeout + s_voteTimeout;

    /// <summary>The members whose answers <see cref="Next"/> needs.</summary>
    public static IReadOnlyList<string> Hosts(StartInput input) => input switch
    {
        // The member also queries itself, because the others will only find it if its name leads to this pod.
        { KnownNodes.IsMember: false, SavedFiles: SavedData.None } =>
            [input.Names.Host, .. input.Names.ShardPeers, .. SomeOthers(input)],
        { KnownNodes.Self.HasSlots: true, SavedFiles.IsEmpty: true, IsElectionOver: true } =>
            [.. input.Shard, .. SomeOthers(input)],
        { SavedFiles: SavedData.Aof, LastPosition: null, IsGivenUp: false } => [],
        { KnownNodes.Self.HasSlots: true } or { SavedFiles: SavedData.None or SavedData.Damaged } => input.Shard,
        _ => [],
    };

    /// <summary>The next step.</summary>
    /// <param name="input">What the agent knows.</param>
    /// <param name="answers">The reports of the hosts that have answered.</param>
    public static NodeDecision Next(StartInput input, Answers answers) => input switch
    {
        { KnownNodes.IsMember: false, SavedFiles: SavedData.None } => PlanMemberWithoutDisk(input.Names, answers),
        { KnownNodes: { IsMember: true, Self: { HasSlots: true } self } } =>
            FollowSuccessor(input, self, answers) ?? PlanMaster(input, self, answers),
        { KnownNodes.Self: { Master: not null } self, SavedFiles: SavedData.None } => PlanEmptyReplica(
            input, self, answers),
        _ => new(NodeStep.Start, "the server can start, because it has no slots whose data could be lost"),
    };

    /// <summary>
    /// The host of the shard's master if that master has data; otherwise null. A replica doesn't count as a copy,
    /// because it may be behind.
    /// </summary>
    public static string? CopyOf(NodeTable known, Answers answers)
    {
        foreach (var (host, report) in answers)
        {
            if (report is not { HasData: true, Nodes.Self: { HasSlots: true } master })
                continue;
            var hasLaterClaim = known.Self is not { HasSlots: true } self || master.ConfigEpoch > self.ConfigEpoch;
            if (hasLaterClaim && known.ShardPeers.Any(peer => peer.Id == master.Id))
                return host;
        }

        return null;
    }

    /// <summary>Members of other shards. Each round takes the next few.</summary>
    private static string[] SomeOthers(StartInput input)
    {
        var groups = input.Names.Others.Chunk(MaxOthersPerRound).ToList();
        return groups.Count == 0 ? [] : groups[input.Round % groups.Count];
    }

    /// <summary>
    /// Decides for a member without nodes.conf and data. If the member has lost its disk, the others still know it by
    /// its name. It only counts as new after its whole shard has answered. Until then it isn't ready, because a rollout
    /// would otherwise continue with a pod that may have the last copy of the data.
    /// </summary>
    private static NodeDecision PlanMemberWithoutDisk(MemberNames names, Answers answers)
    {
        var latestFirst = answers.Where(answer => !IsOutsider(answer.Value, answers))
            .OrderByDescending(answer => answer.Value.Nodes?.CurrentEpoch);
        foreach (var (host, report) in latestFirst)
        {
            if (report.Nodes is not { } nodes)
                continue;
            var identities = nodes.Lines.Where(line => !line.IsMyself && names.HostOf(line) == names.Host);
            if (identities.MaxBy(line => line.PongReceivedMs) is not { } self)
                continue;
            var master = nodes.Lines
                .LastOrDefault(line => line.HasSlots && names.ShardPeers.Contains(names.HostOf(line)));
            var reason = $"this member has lost its disk: {host} knows it as {self.Id}";
            return RecoverIdentity(nodes.For(self, master), reason);
        }

        var unreachable = names.ShardPeers.Prepend(names.Host)
            .Where(host => answers.GetValueOrDefault(host) is not ({ IsNew: true } or { Nodes: not null })).ToList();
        return unreachable.Count == 0
            ? new(NodeStep.Start, "this member is new")
            : Wait($"this member is new or has lost its disk. No answer from {string.Join(' ', unreachable)}");
    }

    /// <summary>
    /// Whether most members that have answered don't know the author of this report. It may have started with the
    /// nodes.conf of an earlier cluster, whose members had the same names and may have had higher epochs.
    /// </summary>
    private static bool IsOutsider(NodeReport report, Answers answers)
    {
        var tables = TablesOf(answers).Where(nodes => nodes.IsMember).ToList();
        var unaware = tables.Count(nodes => nodes.Find(report.Nodes?.Self?.Id) is null);
        return 2 * unaware > tables.Count;
    }

    /// <summary>
    /// Decides for a replica without data. Its nodes.conf may come from a member that has missed this replica's
    /// election, and the other members would then tell the empty replica that it is the master. The wait has no limit,
    /// because the replica has nothing to do without its master.
    /// </summary>
    private static NodeDecision PlanEmptyReplica(StartInput input, NodeRecord self, Answers answers)
    {
        var epoch = input.KnownNodes.Find(self.Master)?.ConfigEpoch ?? 0;
        foreach (var (host, report) in answers)
        {
            if (report.Nodes?.Find(self.Id) is { HasSlots: true } elected && elected.ConfigEpoch > epoch)
                return RecoverIdentity(report.Nodes.For(elected, null), $"{host} reports that this member is a master");
        }

        var unreachable = input.ShardPeers.Where(peer => AnswerOf(input.Names, peer, answers) is null)
            .Select(input.Names.HostOf).ToList();
        var hasMasterAnswered = TablesOf(answers).Any(nodes => nodes.Self is { HasSlots: true } master
            && master.ConfigEpoch >= epoch && input.ShardPeers.Any(peer => peer.Id == master.Id));
        return unreachable.Count == 0 || hasMasterAnswered
            ? new(NodeStep.Start, "this replica has no data, and copies its master")
            : Wait($"this replica has no data. No answer from {string.Join(' ', unreachable)}");
    }

    /// <summary>
    /// Makes this former master a replica of the member of its shard that has its slots now; null if there is no such
    /// member.
    /// </summary>
    private static NodeDecision? FollowSuccessor(StartInput input, NodeRecord self, Answers answers)
    {
        // An empty master whose election no other member knows of must give up its slots, although its epoch is higher.
        // If it kept them, the previous master would learn of that election, and replicate the empty member.
        var hasOtherShardAnswered =
            answers.Any(answer => !input.Shard.Contains(answer.Key) && answer.Value.Nodes is not null);
        var isClaimKnown = TablesOf(answers).Any(nodes => nodes.Find(self.Id) is { HasSlots: true });
        var isForgotten =
            input.SavedFiles.IsEmpty && input.Shard.All(answers.ContainsKey) && hasOtherShardAnswered && !isClaimKnown;

        var (table, successor) = TablesOf(answers)
            .Where(nodes => nodes.Find(self.Id) is { HasSlots: false })
            .SelectMany(nodes => nodes.Lines.Where(IsSuccessor), (nodes, line) => (Table: nodes, Line: line))
            .OrderByDescending(claim => claim.Line.ConfigEpoch)
            .FirstOrDefault();
        if (successor is null)
            return null;
        var reason = $"{input.Names.HostOf(successor)} was promoted, so this member becomes its replica";
        return RecoverIdentity(table.For(table.Find(self.Id)!, successor), reason);

        bool IsSuccessor(NodeRecord line) => line.HasSlots && (line.ConfigEpoch > self.ConfigEpoch || isForgotten)
            && input.Shard.Contains(input.Names.HostOf(line));
    }

    /// <summary>A master only starts if no replica has more data. Otherwise that replica is promoted first.</summary>
    private static NodeDecision PlanMaster(StartInput input, NodeRecord self, Answers answers)
    {
        if (input.IsGivenUp)
            return Wait("a person has given this master up, so it waits until a replica is promoted");

        var unreachable = input.ShardPeers.Where(peer => IsUnaccountedFor(input.Names, self, peer, answers))
            .Select(input.Names.HostOf).ToList();
        var (best, bestReport) = answers.Where(answer => answer.Value.Follows(self) && IsBetter(input, answer.Value))
            .OrderByDescending(answer => answer.Value.Offset)
            .ThenByDescending(answer => answer.Key == input.Order?.Replica)
            .ThenBy(answer => answer.Value.Declines)
            .FirstOrDefault();
        var lacksData = input.SavedFiles is SavedData.None or SavedData.Snapshot;
        if (best is not null)
        {
            // Before Redis has had the time for its own election, there must be no doubt about the successor.
            var isCertain = unreachable.Count == 0 && CanReplaceAtOnce(bestReport, self);
            if (input.IsElectionOver ? lacksData : isCertain)
                return Promote(input, best);
        }

        if (input.Order is { } order && order.Age <= s_orderTimeout)
            return Wait($"{order.Replica} may still be promoted");

        // Starting from a snapshot is better than waiting forever. But a master without any data keeps waiting, because
        // a replica that returns would copy the empty master and lose its own data.
        var awaited = input.SavedFiles.IsEmpty || !input.IsElectionOver ? unreachable : [];
        if (best is not null)
            awaited.Insert(0, best);
        if (!lacksData || awaited.Count == 0)
            return new(NodeStep.Start, "this master can start, because no replica is known to have more data");

        var reason = $"this master lacks data and waits for a replica to be promoted: {string.Join(' ', awaited)}";
        var advice = AgentAdvice.GiveUpAbsentMember("that replica");
        return Wait(input.IsElectionOver ? $"{reason}. {advice}" : reason);
    }

    /// <summary>Whether the replica is willing, and would claim exactly the slots that the master has.</summary>
    private static bool CanReplaceAtOnce(NodeReport replica, NodeRecord master) =>
        replica is { IsLinkUp: false, Declines: false, HasDiskError: false }
        && !master.HasOpenSlots && master.Slots.Equals(replica.Nodes!.Find(master.Id)?.Slots);

    private static NodeDecision Promote(StartInput input, string replica)
    {
        if (input.Order is { } order && order.Age < (order.Replica == replica ? s_voteTimeout : s_orderTimeout))
            return Wait($"{order.Replica} may still be promoted");
        if (input.Order is null && !input.IsElectionOver)
            return new(NodeStep.Elect, $"the master's process has ended, and {replica} has the most data", replica);
        return new(NodeStep.ForcePromotion, $"no replica was elected, so {replica} is promoted by force", replica);
    }

    /// <summary>Whether the shard loses less, or nothing, if this replica becomes its master.</summary>
    private static bool IsBetter(StartInput input, NodeReport replica) => input.SavedFiles switch
    {
        { IsEmpty: true } => replica.HasData,
        SavedData.Snapshot snapshot => replica.HasData && IsAhead(replica, snapshot, input.ReplicationId),
        SavedData.Aof aof => input.LastPosition?.IsReachedBy(replica, aof) is true,
        _ => input.LastPosition?.IsReachedBy(replica) is true,
    };

    private static bool IsAhead(NodeReport replica, SavedData.Snapshot snapshot, string? lastReplicationId)
    {
        if (!replica.HasRestarted)
            return replica.Offset > snapshot.Offset;

        // A restarted replica may have loaded a history that the shard has given up, so the replication ids must match.
        // The snapshot of a master that was long alone has neither an id nor an offset.
        var offset = Math.Max(replica.OffsetIn(snapshot.ReplicationId), replica.OffsetIn(lastReplicationId));
        return snapshot.ReplicationId is not null && offset > snapshot.Offset;
    }

    /// <summary>Whether a member of the shard may have data that it doesn't report as this master's replica.</summary>
    private static bool IsUnaccountedFor(MemberNames names, NodeRecord self, NodeRecord peer, Answers answers)
    {
        if (AnswerOf(names, peer, answers) is not { } report)
            return true;
        if (report.Nodes?.Self is { } author && author.Id != peer.Id)
        {
            // For a while, a name may lead to the pod of another member.
            var isDeclared = names.ShardPeers.Concat(names.Others).Contains(names.HostOf(author));
            return isDeclared && names.HostOf(author) != names.HostOf(peer);
        }

        // A peer that has missed this master's election will learn of it, and then copy this master.
        return report.HasData && !report.Follows(self) && report.Nodes?.Find(self.Id) is { HasSlots: false };
    }

    /// <summary>
    /// Finds a peer's report, by node id if possible, because nodes.conf may lack the peer's name or have an old
    /// address. Null if the peer hasn't answered.
    /// </summary>
    private static NodeReport? AnswerOf(MemberNames names, NodeRecord peer, Answers answers) =>
        answers.Values.FirstOrDefault(report => report.Nodes?.Self?.Id == peer.Id)
        ?? answers.GetValueOrDefault(names.HostOf(peer));

    private static IEnumerable<NodeTable> TablesOf(Answers answers) =>
        answers.Values.Select(report => report.Nodes).OfType<NodeTable>();

    private static NodeDecision RecoverIdentity(NodeTable nodes, string reason) =>
        new(NodeStep.RecoverIdentity, reason) { Nodes = nodes };

    private static NodeDecision Wait(string reason) => new(NodeStep.Wait, reason);
}
