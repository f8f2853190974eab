using Pulumi;

namespace RedisInfra.Components;

/// <summary>An image, for <see cref="PreflightArgs"/>.</summary>
internal sealed class PreflightImageArgs : ResourceArgs
{
    /// <summary>The component's argument with the image, for messages.</summary>
    [Input("argument", required: true)]
    public Input<string> Argument { get; set; } = null!;

    /// <summary>The name of the image.</summary>
    [Input("name", required: true)]
    public Input<string> Name { get; set; } = null!;
}
