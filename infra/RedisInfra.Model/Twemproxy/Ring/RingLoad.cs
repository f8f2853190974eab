using System.Collections.Immutable;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The keys of all servers, counted one by one.</summary>
/// <param name="Moves">Number of keys that the new ring places at another server, by (from, to).</param>
/// <param name="Keys">Number of keys at each server, by its index in <see cref="RingChange.Members"/>.</param>
/// <param name="Bytes">Memory of each server's keys, in bytes; 0 if unknown.</param>
public sealed record RingLoad(
    ImmutableDictionary<(int From, int To), long> Moves, ImmutableArray<long> Keys, ImmutableArray<long> Bytes)
{
    /// <summary>A refusal for each key that must move, but is too big for its server's memory.</summary>
    public ImmutableArray<Diagnostic> OversizedKeyRefusals { get; init; } = [];

    /// <summary>The keys at a server where the old ring doesn't place them, by server.</summary>
    public ImmutableArray<MisplacedKeySample> Misplaced { get; init; } = MisplacedKeySample.NoneAt(Keys.Length);

    /// <summary>
    /// The misplaced keys that the new ring doesn't place on their server either, by server. No move has put them
    /// there, whereas the other misplaced keys may be the copies of a move that has begun.
    /// </summary>
    public ImmutableArray<MisplacedKeySample> Strays { get; init; } = MisplacedKeySample.NoneAt(Keys.Length);

    /// <summary>Whether keys have moved, and every key is where the new ring places it and nowhere else.</summary>
    public bool IsMoved => MissedByOldRing > 0 && MissedByNewRing == 0;

    /// <summary>Number of keys that the old ring looks for on other servers.</summary>
    public long MissedByOldRing => Misplaced.Sum(keys => keys.Count);

    /// <summary>Number of keys that the new ring looks for on other servers.</summary>
    public long MissedByNewRing => Moves.Values.Sum() + Strays.Sum(keys => keys.Count);

    /// <summary>Number of all keys.</summary>
    public long TotalKeys => Keys.Sum();

    /// <summary>Average number of bytes per key of a server.</summary>
    public double BytesPerKey(int server) => Keys[server] == 0 ? 0 : (double)Bytes[server] / Keys[server];
}

/// <summary>Keys on one server that a ring places elsewhere.</summary>
/// <param name="Count">Their number.</param>
/// <param name="Examples">The names of the first few, formatted for messages.</param>
public sealed record MisplacedKeySample(long Count, ImmutableArray<string> Examples)
{
    /// <summary>The number of keys that a message names.</summary>
    public const int MaxExamples = 3;

    public static MisplacedKeySample None { get; } = new(0, []);

    /// <summary>One empty sample for each server.</summary>
    public static ImmutableArray<MisplacedKeySample> NoneAt(int servers) => [.. Enumerable.Repeat(None, servers)];
}
