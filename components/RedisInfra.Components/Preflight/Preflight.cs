using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Checks in a preview whether the Kubernetes cluster has what a component needs, and refuses the component otherwise.
/// All objects of the component depend on it. It checks only what has changed since the last <c>up</c>. During
/// <c>up</c> it creates the namespace if that is declared, and replaces pods that can't start. Every component declares
/// one. The provider <c>pulumi-resource-redisinfra</c> implements it.
/// </summary>
internal sealed class Preflight : CustomResource
{
    /// <summary>The token of the resource.</summary>
    public const string Token = "redisinfra:index:Preflight";

    /// <summary>Declares the preflight <paramref name="name"/>.</summary>
    public Preflight(string name, PreflightArgs args, CustomResourceOptions? options = null)
        : base(Token, name, args, options)
    {
    }
}
