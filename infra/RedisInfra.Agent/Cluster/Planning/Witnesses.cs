using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>What the masters of other shards know about the master of this shard. Pure.</summary>
/// <param name="Known">What the own server knew when they were asked.</param>
/// <param name="Reports">
/// The masters that were reached. A report is null if only the agent answers, or if the server is loading.
/// </param>
/// <param name="AskedAt">When they were asked.</param>
public sealed record Witnesses(
    NodeTable Known, IReadOnlyDictionary<NodeId, NodeReport?> Reports, DateTimeOffset AskedAt)
{
    /// <summary>Redis counts the loading of nodes.conf as an answer of each member.</summary>
    private static readonly TimeSpan s_startTime = TimeSpan.FromSeconds(2);

    /// <summary>Whether too few masters can have missed this shard's master for a replica to be elected.</summary>
    public bool ConfirmMaster
    {
        get
        {
            var supporters = Voters.Count(report => report is null || MasterIn(report) is { IsFailing: false });
            var opponents = MasterCount - 1 - supporters;
            return 2 * opponents <= MasterCount;
        }
    }

    /// <summary>For how long the master has been silent.</summary>
    public Testimony Testimony
    {
        get
        {
            // A witness that knows of a successor says nothing about the master that this replica follows.
            var voters = Voters.Count(report => report is null || MasterIn(report) is not null);
            var silence = Reports.Values.OfType<NodeReport>().Min(SilenceIn);
            return new(AskedAt, silence, HasQuorum: 2 * voters > MasterCount);
        }
    }

    /// <summary>The node ID of the shard's master, which may be the own server.</summary>
    public NodeId? MasterId => MasterIdIn(Known);

    private int MasterCount => Known.Lines.Count(line => line.HasSlots);

    private IEnumerable<NodeReport?> Voters =>
        Reports.Where(witness => Known.Find(witness.Key) is { HasSlots: true }).Select(witness => witness.Value);

    /// <summary>The members that are asked.</summary>
    /// <param name="known">What the own server knows.</param>
    /// <param name="hold">The shard's move, whose other masters may have no slots; null without one.</param>
    public static IEnumerable<NodeRecord> Choose(NodeTable known, MoveHold? hold = null)
    {
        var partners = hold?.Arriving.Keys.Concat(hold.Destinations).ToHashSet() ?? [];
        return known.Lines.Where(line => line.HasSlots || partners.Contains(line.Id.Value))
            .Where(line => line.Id != MasterIdIn(known));
    }

    /// <summary>Why no replica may be elected during this move, as a clause; null if nothing is in transit.</summary>
    public string? FindTransit(MoveHold hold)
    {
        var arrived = hold.Arriving.Select(move => Departed(move.Key, SlotSet.Parse(move.Value)))
            .Aggregate(SlotSet.Empty, (all, slots) => all.Union(slots));
        if (!arrived.IsEmpty)
            return $"this replica may lack keys of the slots {arrived}, which were moving to its master";

        var mayBeOpen = hold.Destinations.Any(destination => SelfOf(destination) is not { } self
            || self.OpenSlots.Any(open => open.Peer == MasterId));
        return mayBeOpen ? "this replica doesn't know which keys its master has moved to another shard" : null;
    }

    private static NodeId? MasterIdIn(NodeTable known) => known.Self?.Master ?? known.Self?.Id;

    /// <summary>The slots of which the source may have deleted keys.</summary>
    private SlotSet Departed(string source, SlotSet slots)
    {
        if (SelfOf(source) is not { } self)
            return slots;
        var open = SlotSet.FromSlots(self.OpenSlots.Select(slot => slot.Slot));
        return slots.Except(self.Slots.Except(open));
    }

    private NodeRecord? SelfOf(string id) => Reports.GetValueOrDefault(NodeId.Parse(id))?.Nodes?.Self;

    private NodeRecord? MasterIn(NodeReport report) =>
        report.Nodes?.Find(MasterId) is { HasSlots: true } master ? master : null;

    /// <summary>Both times are from the clock of the witness.</summary>
    private TimeSpan? SilenceIn(NodeReport report)
    {
        if (MasterIn(report) is not { PongReceivedMs: > 0 } master)
            return null;
        var silence = TimeSpan.FromMilliseconds(Math.Max(0, (report.ServerTimeUsec / 1_000) - master.PongReceivedMs));
        return silence + s_startTime < report.Uptime ? silence : null;
    }
}
