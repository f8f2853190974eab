namespace RedisInfra.Redis.ClusterNodes;

/// <summary>A slot that is being moved, as the node itself reports; other nodes don't know of it.</summary>
/// <param name="Slot">The slot.</param>
/// <param name="Direction">The direction in which keys move.</param>
/// <param name="Peer">The node at the other end.</param>
public sealed record OpenSlot(int Slot, OpenSlotDirection Direction, NodeId Peer);
