using System.Collections.Immutable;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Admin.Twemproxy;

/// <summary>The result of checking one server of a ring.</summary>
public sealed record RingServerReport(Member Member)
{
    /// <summary>Number of its keys.</summary>
    public long Keys { get; init; }

    /// <summary>Number of keys that the ring places elsewhere, so that clients don't find them here.</summary>
    public long MisplacedKeys { get; init; }

    /// <summary>Some of the misplaced keys, formatted for messages.</summary>
    public ImmutableArray<string> Samples { get; init; } = [];
}
