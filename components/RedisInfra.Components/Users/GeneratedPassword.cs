using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A random password of which the deployment has a copy, so that it survives a lost state.
/// </summary>
internal sealed class GeneratedPassword(string name, GeneratedPasswordArgs args, CustomResourceOptions options)
    : RedisInfraResource<GeneratedPassword, GeneratedPasswordArgs>(name, args, options)
{
    /// <summary>The password of the copy, or else the initial one.</summary>
    [Output("result"), Secret]
    public Output<string> Result { get; private set; } = null!;
}
