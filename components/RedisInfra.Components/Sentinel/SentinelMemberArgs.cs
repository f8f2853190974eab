using Pulumi;

namespace RedisInfra.Components;

/// <summary>A Redis server or a Sentinel of a <see cref="SentinelTopology"/>.</summary>
internal sealed class SentinelMemberArgs : ResourceArgs
{
    /// <summary>The stable name of the server, which is the name of its pod.</summary>
    [Input("name", required: true)]
    public Input<string> Name { get; set; } = null!;

    /// <summary>The stable DNS name that the server announces.</summary>
    [Input("host", required: true)]
    public Input<string> Host { get; set; } = null!;

    /// <summary>The port of the server.</summary>
    [Input("port", required: true)]
    public Input<int> Port { get; set; } = null!;
}
