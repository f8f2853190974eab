using System.Collections.Immutable;

namespace RedisInfra.Cli.Cluster.Checking;

/// <summary>The status of a cluster.</summary>
internal sealed record ClusterStatus(
    string Name, bool Ok, int SlotsAssigned, ImmutableArray<MemberStatus> Members, ImmutableArray<string> Findings);
