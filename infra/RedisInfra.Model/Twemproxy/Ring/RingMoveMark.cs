namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>A server's note about a move that it takes part in.</summary>
/// <param name="Fingerprint">The move: a hash of <see cref="RingMoveText.Of"/>.</param>
/// <param name="Phase">Its phase.</param>
/// <param name="Id">The run: the same move may happen more than once.</param>
public sealed record RingMoveMark(string Fingerprint, RingMovePhase Phase, string Id);
