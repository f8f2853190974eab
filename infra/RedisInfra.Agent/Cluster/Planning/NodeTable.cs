using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Cluster.Planning;

/// <summary>What a member knows about its cluster.</summary>
/// <param name="Lines">The nodes, without those that it is only just meeting.</param>
/// <param name="CurrentEpoch">The latest epoch that the member has heard of.</param>
public sealed record NodeTable(IReadOnlyList<NodeRecord> Lines, long CurrentEpoch = 0)
{
    /// <summary>The member's own line; null if it has never run.</summary>
    public NodeRecord? Self => Lines.FirstOrDefault(line => line.IsMyself);

    /// <summary>Whether the member knows another member.</summary>
    public bool IsMember => Self is not null && Lines.Count > 1;

    /// <summary>The master and the replicas of the member's shard, without the member itself.</summary>
    public IEnumerable<NodeRecord> ShardPeers
    {
        get
        {
            if ((Self?.Master ?? Self?.Id) is not { } master)
                return [];

            return Lines.Where(line => !line.IsMyself && (line.Id == master || line.Master == master));
        }
    }

    /// <summary>Reads CLUSTER NODES or nodes.conf, which is empty if the member has never run.</summary>
    /// <exception cref="FormatException">A line isn't as documented. That must not look like a new member.</exception>
    public static NodeTable Parse(string text, long currentEpoch = 0) =>
        new([.. ClusterNodesText.ParseConfig(text).Where(line => !line.IsHandshake)], currentEpoch);

    /// <summary>The line with this node id; null if the member doesn't know the node.</summary>
    public NodeRecord? Find(NodeId? id) => Lines.FirstOrDefault(line => line.Id == id);

    /// <summary>
    /// Rewrites this table from the point of view of another member, so that it can be that member's nodes.conf.
    /// </summary>
    /// <param name="member">The member's line.</param>
    /// <param name="owner">The master that the member follows if it has neither slots nor a master.</param>
    public NodeTable For(NodeRecord member, NodeRecord? owner)
    {
        var master = member.HasSlots ? null : member.Master ?? owner?.Id;
        var role = master is null ? NodeFlags.Master : NodeFlags.Replica;
        var self = member with { Flags = NodeFlags.Myself | role, Master = master };
        return this with { Lines = [.. Lines.Select(line => line.Id == self.Id ? self : AsPeer(line))] };

        static NodeRecord AsPeer(NodeRecord line) =>
            line with { Flags = line.Flags & ~NodeFlags.Myself, OpenSlots = [] };
    }

    /// <summary>
    /// The content of nodes.conf. The member may have voted in the current epoch, so lastVoteEpoch is set to that
    /// epoch.
    /// </summary>
    public override string ToString()
    {
        var nodes = string.Join('\n', Lines.Select(ClusterNodesText.FormatConfigLine));
        return $"{nodes}\nvars currentEpoch {CurrentEpoch} lastVoteEpoch {CurrentEpoch}\n";
    }
}
