using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>A server's record of a move that it takes part in.</summary>
/// <param name="Fingerprint">The move: a hash of <see cref="RingMoveText.Format"/>.</param>
/// <param name="Phase">The move's phase.</param>
/// <param name="Id">The run: the same move may happen more than once.</param>
public sealed record RingMoveMarker(string Fingerprint, RingMovePhase Phase, string Id) : IDocument
{
    /// <summary>What to do about a shard whose record of a ring or of a move is unreadable.</summary>
    public static string WayOut => Docs.Link("see docs/runbooks/volumes.md#shards-with-old-files");
}
