using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The keys that move when a ring changes. The two rings determine them; none could be left out.</summary>
/// <param name="Moves">The moves; one for each pair of servers.</param>
/// <param name="TotalKeys">Number of keys of all servers.</param>
/// <param name="Warnings">Findings that don't prevent the change.</param>
public sealed record RingPlan(ImmutableArray<RingMove> Moves, long TotalKeys, ImmutableArray<Diagnostic> Warnings)
{
    /// <summary>The share of all hashes that moves: the least possible for this change.</summary>
    public double Share => Moves.Sum(move => move.Share);

    /// <summary>Number of keys to move.</summary>
    public long Keys => Moves.Sum(move => move.Keys);

    /// <summary>Estimated number of bytes to move.</summary>
    public long Bytes => Moves.Sum(move => move.Bytes);
}

/// <summary>The keys that move from one server to another when a ring changes.</summary>
/// <param name="From">The present server.</param>
/// <param name="To">The new server.</param>
/// <param name="Share">The share of all hashes, up to 1.</param>
/// <param name="Keys">Number of keys.</param>
/// <param name="Bytes">Their estimated memory, in bytes.</param>
public sealed record RingMove(Member From, Member To, double Share, long Keys, long Bytes, string Reason);
