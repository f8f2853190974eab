using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Cluster.Migration;

/// <summary>A master that holds keys of an open slot but takes no part in its move.</summary>
/// <param name="Member">The master.</param>
/// <param name="Owner">The owner of the slot, by the highest config epoch.</param>
public sealed record OpenSlotBystander(int Slot, Member Member, Member Owner);
