using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Components;

/// <summary>What all builders of a Redis Cluster's objects need.</summary>
internal sealed class ClusterScope(
    RedisCluster component, RedisClusterArgs args, RedisClusterSpec spec, ComponentTarget target)
    : RedisScope(component, spec.Name, target)
{
    public override RedisClusterArgs Args => args;

    public RedisClusterSpec Spec { get; } = spec;

    public RedisClusterLayout Layout { get; } = RedisClusterLayout.From(spec);

    /// <summary>The domain of the members' stable names.</summary>
    public Output<string> Domain => DomainOf(Layout.HeadlessName);

    public TakeoverDestination TakeoverDestination =>
        new(BackupTopology.Cluster, Args, Spec.Shards, Spec.ReplicasPerShard)
        {
            WriteServiceTypes = [Args.Service.Type, Args.External?.Type ?? RedisServiceType.ClusterIP],
            WriteRoute = TakeoverSteps.RouteOf(this, Layout.ServiceName, Labels.Selector(Name)),
        };

    public BackupSource BackupSource =>
        BackupSource.Create(this, BackupTopology.Cluster, Args, Domain.Apply(HostsIn)) with
        {
            Balance = $"{Args.Balance}",
        };

    /// <summary>The volume of each member.</summary>
    public ServerVolume Data => new(Spec.Storage, Labels.Create(Spec.Name, Labels.NodeComponent));

    /// <summary>
    /// The placement of members. Members of the same shard are kept apart first, and then all members, which spreads
    /// the masters. With a single StatefulSet the pods have no label for the shard, so only the second rule is
    /// possible.
    /// </summary>
    public Placement PlacementOf(int? shard) =>
        new(Args.Pod, Labels.Selector(Spec.Name, shard), Args.Placement)
        {
            NeedsOwnDomain = true,
            Shard = shard,
            RequirableKeys = shard is null ? null : RequirableKeys?.Members,
        };

    /// <summary>The metadata of an object of the cluster.</summary>
    public ObjectMetaArgs Meta(Input<string> name, string role, int? shard = null) =>
        Meta(name, Labels.Create(Spec.Name, role, shard));

    private IEnumerable<ShardHost> HostsIn(string domain) =>
        Layout.Members.Select(member => new ShardHost($"{Name}-{member.Shard}", $"{member.Pod}.{domain}"));
}
