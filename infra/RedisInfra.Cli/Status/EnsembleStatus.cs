using System.Collections.Immutable;

namespace RedisInfra.Cli.Status;

/// <summary>The status of a ZooKeeper ensemble.</summary>
/// <param name="Ok">Whether exactly the declared servers vote, and all of them serve.</param>
/// <param name="Votes">The number of servers that vote; null when no server reports it.</param>
/// <param name="Version">The version of the ensemble's configuration, in hexadecimal digits as ZooKeeper writes it;
/// null when no server reports it.</param>
/// <param name="Servers">The declared servers, and others that the configuration has.</param>
/// <param name="Findings">Problems and unfinished changes.</param>
internal sealed record EnsembleStatus(
    string Name, bool Ok, int? Votes, string? Version, ImmutableArray<EnsembleServerRow> Servers,
    ImmutableArray<string> Findings);
