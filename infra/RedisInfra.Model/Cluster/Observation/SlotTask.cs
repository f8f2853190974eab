using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>An atomic slot migration that a server is carrying out by itself.</summary>
/// <param name="Id">The server's id for it.</param>
/// <param name="Slots">The slots that are moved.</param>
/// <param name="Source">The source node, if the server reports it.</param>
/// <param name="Destination">The destination node, if the server reports it.</param>
/// <param name="State">The state as the server reports it.</param>
public sealed record SlotTask(
    string Id, SlotSet Slots, NodeId? Source, NodeId? Destination, string State);
