using Pulumi;

namespace RedisInfra.Components;

/// <summary>A taint that the pods tolerate, for <see cref="PreflightPlacesArgs"/>.</summary>
internal sealed class PreflightTolerationArgs : ResourceArgs
{
    /// <summary>The key of the taint.</summary>
    [Input("key", required: true)]
    public Input<string> Key { get; set; } = null!;

    /// <summary>The value of the taint.</summary>
    /// <value>Any unless set.</value>
    [Input("value")]
    public Input<string>? Value { get; set; }

    /// <summary>The effect of the taint.</summary>
    /// <value>Any unless set.</value>
    [Input("effect")]
    public Input<string>? Effect { get; set; }
}
