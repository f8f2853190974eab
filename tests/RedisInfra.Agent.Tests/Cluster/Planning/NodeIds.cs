using System.Text;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

/// <summary>Valid ids for nodes that a test knows by short names.</summary>
internal static class NodeIds
{
    /// <summary>The id for a name of at most 20 characters.</summary>
    public static NodeId Of(string name) =>
        NodeId.Parse(Convert.ToHexStringLower(Encoding.ASCII.GetBytes(name)).PadRight(NodeId.Length, '0'));
}
