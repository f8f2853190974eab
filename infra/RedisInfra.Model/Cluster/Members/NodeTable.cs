namespace RedisInfra.Model.Cluster.Members;

/// <summary>What a member knows about its cluster.</summary>
/// <param name="Lines">The nodes, without those that it is only just meeting.</param>
/// <param name="CurrentEpoch">The latest epoch that it has heard of.</param>
public sealed record NodeTable(IReadOnlyList<NodeLine> Lines, long CurrentEpoch = 0)
{
    /// <summary>Its own line; null if it has never run.</summary>
    public NodeLine? Self => Lines.FirstOrDefault(line => line.IsSelf);

    /// <summary>Whether it knows another member.</summary>
    public bool IsMember => Self is not null && Lines.Count > 1;

    /// <summary>The master and the replicas of its shard, without itself.</summary>
    public IEnumerable<NodeLine> Mates => (Self?.MasterId ?? Self?.Id) is { } master
        ? Lines.Where(line => !line.IsSelf && (line.Id == master || line.MasterId == master)) : [];

    /// <summary>Reads CLUSTER NODES or nodes.conf.</summary>
    public static NodeTable Parse(string text, long currentEpoch = 0) => new(
        [
            .. text.Split('\n', StringSplitOptions.TrimEntries).Select(NodeLine.Parse).OfType<NodeLine>()
                .Where(line => !line.Has("handshake")),
        ],
        currentEpoch);

    /// <summary>Null if it doesn't know this node.</summary>
    public NodeLine? Find(string? id) => Lines.FirstOrDefault(line => line.Id == id);

    /// <summary>The same knowledge for another member.</summary>
    /// <param name="member">Its line.</param>
    /// <param name="owner">The master that it follows if it has neither slots nor a master.</param>
    public NodeTable For(NodeLine member, NodeLine? owner)
    {
        var master = member.HasSlots ? null : member.MasterId ?? owner?.Id;
        var self = member with { Flags = master is null ? "myself,master" : "myself,slave", MasterId = master };
        return this with
        {
            Lines =
            [
                .. Lines.Select(line => line.Id == self.Id ? self : line with
                {
                    Flags = line.Flags.Replace("myself,", "", StringComparison.Ordinal),
                    OpenSlots = "",
                }),
            ],
        };
    }

    /// <summary>The content of nodes.conf. Its member may have voted in the current epoch.</summary>
    public override string ToString() =>
        $"{string.Join('\n', Lines)}\nvars currentEpoch {CurrentEpoch} lastVoteEpoch {CurrentEpoch}\n";
}
