using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Cli.Cluster.Arguments;

/// <summary>The settings of a command that moves slots.</summary>
/// <param name="Move">The options of the move; its method is chosen when the servers are known.</param>
/// <param name="Method">The requested method.</param>
/// <param name="IsDryRun">Whether to only show what would be done.</param>
/// <param name="Yes">Whether to skip the confirmation.</param>
/// <param name="IsJson">Whether to write one document to the standard output.</param>
internal sealed record MoveSettings(MoveOptions Move, MethodChoice Method, bool IsDryRun, bool Yes, bool IsJson)
{
    /// <summary>What the shards have in equal parts.</summary>
    public SlotBalance Balance { get; init; }
}
