using Pulumi;

namespace RedisInfra.Components;

/// <summary>One key of an existing Secret in the namespace of the deployment.</summary>
public sealed class RedisSecretKeyArgs : ResourceArgs
{
    /// <summary>The name of the Secret.</summary>
    public required Input<string> Name { get; set; }

    /// <summary>The key in the data of the Secret.</summary>
    public required Input<string> Key { get; set; }
}
