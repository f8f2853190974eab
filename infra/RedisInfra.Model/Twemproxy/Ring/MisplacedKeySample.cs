using System.Collections.Immutable;

namespace RedisInfra.Model.Twemproxy.Ring;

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
