using Pulumi;

namespace RedisInfra.Components;

/// <summary>The data that all builders of the component's objects need.</summary>
/// <param name="Component">The component.</param>
/// <param name="Args">The arguments of the component.</param>
/// <param name="Spec">The plain arguments.</param>
/// <param name="Layout">The names of its objects.</param>
/// <param name="Namespace">The namespace. It is known after all inputs are validated.</param>
/// <param name="Access">The Kubernetes cluster.</param>
internal sealed record TwemproxyScope(
    TwemproxyPool Component, TwemproxyPoolArgs Args, TwemproxySpec Spec, TwemproxyLayout Layout,
    Output<string> Namespace, KubernetesAccessArgs Access)
    : RedisScope(Spec.Name, Component, Namespace, Access, Args)
{
    public override IReadOnlyList<string> Restores => RingBackups.RolesOfRestores(Args);

    /// <summary>The domain of the shards' DNS names.</summary>
    public Output<string> Domain => NamespaceDomain.Apply(domain => $"{Layout.ShardsName}.{domain}");

    /// <summary>The part of a Service's full DNS name after its own name.</summary>
    public Output<string> NamespaceDomain => Output.Tuple(Namespace, Args.ClusterDomain.ToOutput())
        .Apply(parts => $"{parts.Item1}.svc.{parts.Item2}");

    /// <summary>The placement of proxies or of a pool's shards. Each of these groups is spread separately.</summary>
    public Placement PlacementOf(Dictionary<string, string> selector) =>
        new(Args.Pod, selector, Spec.Spread, Args.TopologyKey);

    /// <summary>The volume of each shard of a ring.</summary>
    public ServerVolume DataOf(RingLayout ring) =>
        new(ring.Spec.Storage, Labels.Create(Name, Labels.NodeComponent, pool: ring.Spec.Name))
        {
            RolePrefix = $"{ring.Spec.Name}-",
            SharedClaim = ring.SharedClaim,
        };

    /// <summary>The arguments of a ring.</summary>
    public TwemproxyRingArgs ArgsOf(RingLayout ring) => Args.Pools.Single(pool => pool.Name == ring.Spec.Name);
}
