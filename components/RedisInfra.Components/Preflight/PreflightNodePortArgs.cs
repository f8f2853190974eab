using Pulumi;

namespace RedisInfra.Components;

/// <summary>A declared node port of a Service, for <see cref="PreflightArgs"/>.</summary>
internal sealed class PreflightNodePortArgs : ResourceArgs
{
    /// <summary>The component's argument with the port, for messages.</summary>
    [Input("argument", required: true)]
    public Input<string> Argument { get; set; } = null!;

    /// <summary>The node port.</summary>
    /// <value>30000 to 32767, unless the API server has another range.</value>
    [Input("port", required: true)]
    public Input<int> Port { get; set; } = null!;

    /// <summary>The name of the Service. If it already has this port, there is no conflict.</summary>
    [Input("service", required: true)]
    public Input<string> Service { get; set; } = null!;
}
