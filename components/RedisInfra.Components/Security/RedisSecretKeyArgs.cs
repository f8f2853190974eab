using Pulumi;

namespace RedisInfra.Components;

/// <summary>A password in a Secret that others manage, in the namespace of the deployment.</summary>
public sealed class RedisSecretKeyArgs : ResourceArgs
{
    /// <summary>The name of the Secret. If the same program creates it, pass the output with its name.</summary>
    public required Input<string> Name { get; set; }

    /// <summary>The key in the data of the Secret.</summary>
    public required Input<string> Key { get; set; }

    /// <summary>
    /// Any string. Earlier values of the Secret stay valid until it changes, which also closes the user's connections.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public string? Revision { get; set; }
}
