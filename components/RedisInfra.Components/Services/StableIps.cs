using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// An IP for each pod that never changes: that of the Service "POD-ip". The Services of removed pods are kept until
/// this resource is deleted. The provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class StableIps : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:StableIps";

    /// <summary>Declares the IPs <paramref name="name"/>.</summary>
    public StableIps(string name, StableIpsArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, options)
    {
    }
}
