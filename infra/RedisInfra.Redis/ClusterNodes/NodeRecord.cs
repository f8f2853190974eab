using System.Collections.Immutable;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Redis.ClusterNodes;

/// <summary>One line of <c>CLUSTER NODES</c> or nodes.conf: one node's view of another, or of itself.</summary>
/// <param name="Id">The node's id; a temporary one while <see cref="NodeFlags.Handshake"/> is set.</param>
/// <param name="Ip">Its IP; empty if the node that answered doesn't know its own yet.</param>
/// <param name="Port">The port clients use.</param>
/// <param name="BusPort">The port of the cluster bus.</param>
/// <param name="Hostname">The announced host name, or null (from Redis 7 on).</param>
/// <param name="Master">The master it replicates, or null.</param>
/// <param name="ConfigEpoch">The epoch of its slot claims (for a replica: its master's).</param>
/// <param name="IsConnected">Whether the bus link to it is up.</param>
/// <param name="Slots">The slots it owns.</param>
/// <param name="OpenSlots">Slots that are being moved; only for <see cref="NodeFlags.Myself"/>.</param>
public sealed record NodeRecord(
    NodeId Id, string Ip, int Port, int BusPort, string? Hostname, NodeFlags Flags, NodeId? Master, long ConfigEpoch,
    bool IsConnected, SlotSet Slots, ImmutableArray<OpenSlot> OpenSlots)
{
    /// <summary>What later versions add to the address, as it was printed: ",tls-port=0,shard-id=…".</summary>
    public string AuxiliaryFields { get; init; } = "";

    /// <summary>When the unanswered ping to it was sent, in milliseconds since 1970; 0 if there is none.</summary>
    public long PingSentMs { get; init; }

    /// <summary>When it last answered a ping, in milliseconds since 1970; 0 if it never has.</summary>
    public long PongReceivedMs { get; init; }

    /// <summary>
    /// The address at which other members reach the node. It has the IP, because they may not be able to resolve the
    /// node's name.
    /// </summary>
    public ServerAddress Address => new(Ip, Port);

    public bool HasSlots => !Slots.IsEmpty;

    /// <summary>Whether slots are being moved from or to it. Its replicas don't know that.</summary>
    public bool HasOpenSlots => !OpenSlots.IsEmpty;

    /// <summary>Whether this is the node that answered.</summary>
    public bool IsMyself => Flags.HasFlag(NodeFlags.Myself);

    public bool IsMaster => Flags.HasFlag(NodeFlags.Master);

    public bool IsReplica => Flags.HasFlag(NodeFlags.Replica);

    /// <summary>
    /// Whether the handshake after CLUSTER MEET is still running, so that the node's id is temporary.
    /// </summary>
    public bool IsHandshake => Flags.HasFlag(NodeFlags.Handshake);

    /// <summary>Whether this node and the other node announce the same host name and port to clients.</summary>
    public bool IsNamedLike(NodeRecord other)
    {
        if (string.IsNullOrEmpty(Hostname))
            return false;
        return Hostname == other.Hostname && Port == other.Port;
    }

    /// <summary>Whether the node is down or suspected to be.</summary>
    public bool IsFailing => (Flags & (NodeFlags.Failed | NodeFlags.PossiblyFailed)) != 0;
}

/// <summary>The flags in a line of <c>CLUSTER NODES</c>.</summary>
[Flags]
public enum NodeFlags
{
    /// <summary><c>noflags</c>.</summary>
    None = 0,

    /// <summary>The node that answered.</summary>
    Myself = 1,

    /// <summary>A master.</summary>
    Master = 2,

    /// <summary>A replica (<c>slave</c> in the text).</summary>
    Replica = 4,

    /// <summary>Suspected to be down (<c>fail?</c>).</summary>
    PossiblyFailed = 8,

    /// <summary>Agreed to be down by a majority (<c>fail</c>).</summary>
    Failed = 16,

    /// <summary>The handshake after CLUSTER MEET is still running, so the node's id is temporary.</summary>
    Handshake = 32,

    /// <summary>No address known.</summary>
    NoAddress = 64,

    /// <summary>A replica that never starts a failover.</summary>
    NoFailover = 128,
}

/// <summary>A slot that is being moved, as the node itself reports; other nodes don't know of it.</summary>
/// <param name="Peer">The node at the other end.</param>
public sealed record OpenSlot(int Slot, OpenSlotDirection Direction, NodeId Peer);

/// <summary>The direction in which the keys of an open slot move.</summary>
public enum OpenSlotDirection
{
    /// <summary>Away from the node: <c>[93-&gt;-id]</c>.</summary>
    Migrating,

    /// <summary>To the node: <c>[93-&lt;-id]</c>.</summary>
    Importing,
}
