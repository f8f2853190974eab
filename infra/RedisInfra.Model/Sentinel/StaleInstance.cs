using System.Collections.Immutable;

namespace RedisInfra.Model.Sentinel;

/// <summary>A Sentinel or replica that is gone but that Sentinels still know.</summary>
/// <param name="Endpoint">Its last address: "host:port".</param>
/// <param name="IsSentinel">Whether it is a Sentinel; otherwise a replica.</param>
/// <param name="KnownBy">The Sentinels that know it.</param>
internal sealed record StaleInstance(string Endpoint, bool IsSentinel, ImmutableArray<string> KnownBy)
{
    /// <summary>"sentinel 10.0.0.7:26379".</summary>
    public override string ToString() => $"{(IsSentinel ? "sentinel" : "replica")} {Endpoint}";
}
