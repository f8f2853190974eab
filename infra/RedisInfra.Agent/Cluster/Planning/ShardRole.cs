using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>
/// Finds running members that aren't a copy of their shard, although they are masters or have a link. Pure.
/// </summary>
public static class ShardRole
{
    /// <summary>The time for all members to learn of an election or a change of slots.</summary>
    private static readonly TimeSpan s_gossipTime = TimeSpan.FromSeconds(5);

    /// <summary>The kubelet updates the mounted list of members within 90 s.</summary>
    private static readonly TimeSpan s_memberListDelay = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The member that has the slots of this member's shard, if this member is a stray: a master without slots, or a
    /// replica of a member without slots. Otherwise null. Redis only makes a returning master a replica if all of its
    /// slots have gone to one master, which isn't so after a scale-out. A new or drained shard has no slots, so its
    /// members are no strays. Neither is a replica of another shard's master, which may be that master's only copy.
    /// </summary>
    public static NodeRecord? MissedMaster(NodeTable known, MemberNames names)
    {
        if (known.Self is not { } self || known.Find(self.Master ?? self.Id) is not { } source)
            return null;

        // A source that has died during a move still lists its slots as migrating, although it has lost them.
        var isImporting = self.OpenSlots.Any(open => open.Direction == OpenSlotDirection.Importing);
        if (source.HasSlots || isImporting)
            return null;

        var owners = known.Lines.Where(line => line.HasSlots && names.ShardPeers.Contains(names.HostOf(line))).ToList();
        return owners.Count == 1 ? owners[0] : null;
    }

    /// <summary>How long a member must be a stray before it follows its <see cref="MissedMaster"/>.</summary>
    /// <param name="wereInOneShard">
    /// Whether both were in one shard when this member's server started, and this member has kept its role. If not,
    /// only the list of members says so, and that list may be from before a run of up that has moved this member to a
    /// new shard.
    /// </param>
    public static TimeSpan Patience(bool wereInOneShard) => wereInOneShard ? s_gossipTime : s_memberListDelay;

    /// <summary>Why a stray must not copy its <see cref="MissedMaster"/>; null if it may.</summary>
    /// <param name="self">The stray's own line.</param>
    /// <param name="contents">What the stray holds.</param>
    /// <param name="master">The missed master's line.</param>
    /// <param name="answer">That master's report; null if it hasn't answered.</param>
    public static string? Obstacle(NodeRecord self, ServerContents contents, NodeRecord master, NodeReport? answer)
    {
        // Redis deletes the keys of the slots that a master loses, so these keys are from somewhere else.
        if (self.IsMaster && contents.Keys > 0)
            return "it has keys that may exist nowhere else";
        if (answer?.Nodes is not { Self.HasSlots: true } table || table.Self.Id != master.Id)
            return "that master doesn't confirm its role";
        if (table.Find(self.Id) is null)
            return "that master doesn't know it";
        if (table.Find(self.Master ?? self.Id) is { HasSlots: true })
            return "that master disagrees about the slots";
        return contents.HasData && !answer.HasData ? "it has data, and that master has none" : null;
    }

    /// <summary>
    /// Whether a server that has just started must refuse writes. Redis trusts its nodes.conf for one node timeout,
    /// however old that file is. An election needs most masters, so any majority has a master that knows of it.
    /// </summary>
    /// <param name="known">What the server knows.</param>
    /// <param name="heard">The members from which the server has had a message since its start.</param>
    public static bool MayHaveMissedElection(NodeTable known, IReadOnlyCollection<NodeId> heard)
    {
        var masters = known.Lines.Where(line => line.HasSlots).ToList();
        var confirmations = masters.Count(line => line.IsMyself || heard.Contains(line.Id));
        return known.Self is { HasSlots: true } && 2 * confirmations <= masters.Count;
    }
}
