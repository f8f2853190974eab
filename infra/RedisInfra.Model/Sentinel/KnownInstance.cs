using System.Collections.Immutable;

namespace RedisInfra.Model.Sentinel;

/// <summary>A replica or another Sentinel as one Sentinel reports it.</summary>
/// <param name="Endpoint">"host:port".</param>
/// <param name="Id">The instance's run id, which a Sentinel keeps when it restarts. "" if unknown yet.</param>
/// <param name="Flags">The instance's flags, as Sentinel writes them: <c>slave</c>, <c>sentinel</c>, <c>s_down</c>,
/// …</param>
public sealed record KnownInstance(string Endpoint, string Id, ImmutableArray<string> Flags)
{
    /// <summary>A replica's priority, as last reported to that Sentinel.</summary>
    public int Priority { get; init; } = 100;

    /// <summary>Whether that Sentinel considers it down.</summary>
    public bool IsDown => Flags.Contains("s_down") || Flags.Contains("o_down");
}
