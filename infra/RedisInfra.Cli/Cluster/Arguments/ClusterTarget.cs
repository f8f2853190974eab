using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Cli.Cluster.Arguments;

/// <summary>A cluster, and the credentials for it.</summary>
/// <param name="Nodes">Some or all of its members.</param>
/// <param name="Without">Members that are down for good.</param>
/// <param name="Timeout">The limit for the whole command; null for the command's default.</param>
internal sealed record ClusterTarget(
    ImmutableArray<ServerAddress> Nodes, ImmutableArray<ServerAddress> Without, ClusterAccess Access,
    TimeSpan? Timeout);
