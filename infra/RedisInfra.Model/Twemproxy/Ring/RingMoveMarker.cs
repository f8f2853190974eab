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

/// <summary>The phases of moving a ring's keys, as servers record them. Each allows more than the one before.</summary>
public enum RingMovePhase
{
    /// <summary>No move has started.</summary>
    None,

    /// <summary>Keys are being copied to their new servers. The old proxies are in use.</summary>
    Copying,

    /// <summary>The old proxies may be stopped. The old servers have the valid data.</summary>
    Stopping,

    /// <summary>
    /// The new servers have all keys, and the new proxies may be in use. The data of the old servers isn't valid any
    /// more.
    /// </summary>
    Switched,
}
