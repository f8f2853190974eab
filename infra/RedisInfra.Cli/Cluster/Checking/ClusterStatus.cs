using System.Collections.Immutable;
using RedisInfra.Cli.Status;

namespace RedisInfra.Cli.Cluster.Checking;

/// <summary>The status of a cluster.</summary>
internal sealed record ClusterStatus(
    string Name, bool Ok, int SlotsAssigned, ImmutableArray<StatusCell[]> Members, ImmutableArray<string> Findings);
