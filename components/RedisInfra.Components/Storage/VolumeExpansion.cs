using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Enlarges the claims of a workload without a restart of its pods. When a larger size is declared, it changes the
/// existing claims and waits until the volumes have the new size. Then it deletes the StatefulSet without its pods,
/// because a claim template can't change: the new StatefulSet takes over the running pods. The provider
/// <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class VolumeExpansion : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:VolumeExpansion";

    /// <summary>Declares the resource <paramref name="name"/>.</summary>
    public VolumeExpansion(string name, VolumeExpansionArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, options)
    {
    }
}
