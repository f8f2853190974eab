using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;

namespace RedisInfra.Components;

/// <summary>The data that all builders of a Redis Cluster's objects need.</summary>
/// <param name="Component">The component.</param>
/// <param name="Args">The arguments of the component.</param>
/// <param name="Spec">The plain arguments.</param>
/// <param name="Layout">The names of its objects.</param>
/// <param name="Namespace">The namespace. It is known after all inputs are validated.</param>
/// <param name="Access">The Kubernetes cluster.</param>
internal sealed record ClusterScope(
    RedisCluster Component, RedisClusterArgs Args, RedisClusterSpec Spec, RedisClusterLayout Layout,
    Output<string> Namespace, KubernetesAccessArgs Access)
    : RedisScope(Spec.Name, Component, Namespace, Access, Args)
{
    /// <summary>The domain of the members' stable names.</summary>
    public Output<string> Domain => Output.Tuple(Namespace, Args.ClusterDomain.ToOutput())
        .Apply(parts => $"{Layout.HeadlessName}.{parts.Item1}.svc.{parts.Item2}");

    /// <summary>The declared members, and the names of their shards.</summary>
    public Output<IEnumerable<(string Shard, string Host)>> Hosts => Domain.Apply(domain =>
        Layout.Members.Select(member => ($"{Name}-{member.Shard}", $"{member.Pod}.{domain}")));

    /// <summary>The volume of each member.</summary>
    public ServerVolume Data => new(Spec.Storage, Labels.Create(Spec.Name, Labels.NodeComponent));

    /// <summary>
    /// The placement of members. Members of the same shard are kept apart first, and then all members, which spreads
    /// the masters. With a single StatefulSet the pods have no label for the shard, so only the second rule is
    /// possible.
    /// </summary>
    public Placement PlacementOf(int? shard) =>
        new(Args.Pod, Labels.Selector(Spec.Name, shard), Spec.Spread, Args.TopologyKey)
        {
            IsApart = true,
            Others = shard is null ? null : Labels.Selector(Spec.Name),
        };

    /// <summary>The metadata of an object of the cluster.</summary>
    public ObjectMetaArgs Meta(Input<string> name, string component, int? shard = null) =>
        Meta(name, Labels.Create(Spec.Name, component, shard));
}
