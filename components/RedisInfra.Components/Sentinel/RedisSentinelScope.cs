using Pulumi;

namespace RedisInfra.Components;

/// <summary>The data that all builders of the component's objects need.</summary>
/// <param name="Component">The component.</param>
/// <param name="Args">The arguments of the component.</param>
/// <param name="Spec">The plain arguments.</param>
/// <param name="Layout">The names of its objects.</param>
/// <param name="Namespace">The namespace. It is known after all inputs are validated.</param>
/// <param name="Access">The Kubernetes cluster.</param>
internal sealed record RedisSentinelScope(
    RedisSentinel Component, RedisSentinelArgs Args, RedisSentinelSpec Spec, RedisSentinelLayout Layout,
    Output<string> Namespace, KubernetesAccessArgs Access)
    : RedisScope(Spec.Name, Component, Namespace, Access, Args)
{
    /// <summary>The domain of the members' DNS names.</summary>
    public Output<string> Domain => DomainOf(Layout.NodesName);

    /// <summary>The domain of the Sentinels' DNS names.</summary>
    public Output<string> SentinelDomain => DomainOf(Layout.SentinelNodesName);

    /// <summary>The volume of each member.</summary>
    public ServerVolume Data => new(Spec.Storage, Labels.Create(Name, Labels.NodeComponent))
    {
        SharedClaim = Spec.Storage is RedisStorage.Nfs { ExportPerMember: false }
            ? $"{Layout.WorkloadName}-data"
            : null,
    };

    /// <summary>The placement of members, Sentinels or proxies. Each of these groups is spread separately.</summary>
    public Placement PlacementOf(Dictionary<string, string> selector) =>
        new(Args.Pod, selector, Spec.Spread, Args.TopologyKey);

    private Output<string> DomainOf(string service) => Output.Tuple(Namespace, Args.ClusterDomain.ToOutput())
        .Apply(parts => $"{service}.{parts.Item1}.svc.{parts.Item2}");
}
