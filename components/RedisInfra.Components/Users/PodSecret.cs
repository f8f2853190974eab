using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A Secret that pods mount and whose changes reach them without a restart. An update returns when all running pods use
/// the new content. Meanwhile, servers accept old and new passwords, so no client and no other server is refused. The
/// provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class PodSecret : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:PodSecret";

    /// <summary>Declares the Secret <paramref name="name"/>.</summary>
    public PodSecret(string name, PodSecretArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, CustomResourceOptions.Merge(
            new CustomResourceOptions { AdditionalSecretOutputs = { "users", "files" } },
            options ?? new CustomResourceOptions()))
    {
    }
}
