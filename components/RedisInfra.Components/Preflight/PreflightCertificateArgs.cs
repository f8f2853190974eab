using Pulumi;

namespace RedisInfra.Components;

/// <summary>An existing Secret with a certificate for servers, for <see cref="PreflightArgs"/>.</summary>
internal sealed class PreflightCertificateArgs : ResourceArgs
{
    /// <summary>The component's argument with the Secret, for messages.</summary>
    [Input("argument", required: true)]
    public Input<string> Argument { get; set; } = null!;

    /// <summary>The name of the Secret.</summary>
    [Input("secret", required: true)]
    public Input<string> Secret { get; set; } = null!;

    /// <summary>Names at which clients and members connect. The certificate must match all of them.</summary>
    [Input("hosts", required: true)]
    public InputList<string> Hosts { get; set; } = new();
}
