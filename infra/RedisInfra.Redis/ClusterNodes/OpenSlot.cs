namespace RedisInfra.Redis.ClusterNodes;

/// <summary>A slot that is being moved, as the node itself reports; other nodes don't know of it.</summary>
/// <param name="Peer">The node at the other end.</param>
public sealed record OpenSlot(int Slot, OpenSlotDirection Direction, NodeId Peer);
