using System.Collections.Immutable;

namespace RedisInfra.Cli.Status;

/// <summary>The status of a set with Sentinels.</summary>
/// <param name="Name">The master's name at the Sentinels.</param>
/// <param name="Ok">Whether there is no problem.</param>
/// <param name="Master">The master; null when not all agree.</param>
/// <param name="Findings">The problems, including warnings.</param>
internal sealed record SentinelStatus(
    string Name, bool Ok, string? Master, ImmutableArray<SentinelServerRow> Servers,
    ImmutableArray<SentinelWatcherRow> Sentinels, ImmutableArray<string> Findings);
