using Pulumi;

namespace RedisInfra.Components;

/// <summary>A declared member and its shard.</summary>
[OutputType]
internal sealed class ClusterDrainMember
{
    [OutputConstructor]
    private ClusterDrainMember(string name, int shard, int index, string host, int port) =>
        (Name, Shard, Index, Host, Port) = (name, shard, index, host, port);

    /// <summary>The name of the member, which is the name of its pod.</summary>
    public string Name { get; }

    /// <summary>The number of its shard, from 0.</summary>
    public int Shard { get; }

    /// <summary>The position in the shard.</summary>
    public int Index { get; }

    /// <summary>The stable DNS name.</summary>
    public string Host { get; }

    /// <summary>The port of Redis.</summary>
    public int Port { get; }
}
