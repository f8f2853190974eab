using System.Runtime.InteropServices;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>
/// Compares node ids quickly: they are random, so a few digits hash as well as all 40. A cluster of 1,000 nodes has a
/// million records to look up.
/// </summary>
internal sealed class NodeIdComparer : IEqualityComparer<NodeId>
{
    public static NodeIdComparer Instance { get; } = new();

    public bool Equals(NodeId x, NodeId y) => string.Equals(x.Value, y.Value, StringComparison.Ordinal);

    public int GetHashCode(NodeId id)
    {
        if (id.Value.Length != NodeId.Length)
            return 0;
        var words = MemoryMarshal.Cast<char, ulong>(id.Value.AsSpan());
        return (words[0] * 31 + words[^1] * 2654435761 + words[^2]).GetHashCode();
    }
}
