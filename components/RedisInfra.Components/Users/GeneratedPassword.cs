using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A random password of which the deployment has a copy, so that it survives a lost state. The provider
/// <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class GeneratedPassword(string name, GeneratedPasswordArgs args, CustomResourceOptions options)
    : CustomResource("redisinfra:index:GeneratedPassword", name, args, options)
{
    /// <summary>The password of the copy, or else the initial one.</summary>
    [Output("result")]
    public Output<string> Result { get; private set; } = null!;
}
