using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The keys that moved from one server to another.</summary>
/// <param name="From">The old server.</param>
/// <param name="To">The new server.</param>
/// <param name="Keys">Number of keys.</param>
/// <param name="Bytes">Memory of the keys that this run copied, in bytes.</param>
public sealed record RingPairMoved(Member From, Member To, long Keys, long Bytes);
