using Pulumi;

namespace RedisInfra.Components;

/// <summary>A node of a running Redis Cluster.</summary>
[OutputType]
internal sealed class ClusterNode
{
    [OutputConstructor]
    private ClusterNode(string name, string id, int shard, string role) =>
        (Name, Id, Shard, Role) = (name, id, shard, role);

    /// <summary>The name of the member, which is the name of its pod.</summary>
    public string Name { get; }

    /// <summary>The node id of 40 digits.</summary>
    public string Id { get; }

    /// <summary>The number of its shard, from 0.</summary>
    public int Shard { get; }

    /// <summary>"master" or "replica".</summary>
    public string Role { get; }
}
