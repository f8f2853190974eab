using Pulumi;

namespace RedisInfra.Components;

/// <summary>A Redis server of a <see cref="ClusterTopology"/>.</summary>
internal sealed class ClusterMemberArgs : ResourceArgs
{
    /// <summary>The stable name of the member, which is the name of its pod.</summary>
    [Input("name", required: true)]
    public Input<string> Name { get; set; } = null!;

    /// <summary>The number of its shard, from 0.</summary>
    [Input("shard", required: true)]
    public Input<int> Shard { get; set; } = null!;

    /// <summary>The position in the shard. Member 0 is the first master.</summary>
    [Input("index", required: true)]
    public Input<int> Index { get; set; } = null!;

    /// <summary>The stable DNS name.</summary>
    [Input("host", required: true)]
    public Input<string> Host { get; set; } = null!;

    /// <summary>The port of Redis.</summary>
    [Input("port", required: true)]
    public Input<int> Port { get; set; } = null!;
}
