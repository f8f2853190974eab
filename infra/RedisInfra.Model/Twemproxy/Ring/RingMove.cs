using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The keys that move from one server to another when a ring changes.</summary>
/// <param name="From">The present server.</param>
/// <param name="To">The new server.</param>
/// <param name="Share">The share of all hashes, up to 1.</param>
/// <param name="Keys">Number of keys.</param>
/// <param name="Bytes">Their estimated memory, in bytes.</param>
public sealed record RingMove(Member From, Member To, double Share, long Keys, long Bytes, string Reason);
