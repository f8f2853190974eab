using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Components;

/// <summary>What all builders of a Redis Cluster's objects need.</summary>
internal sealed class ClusterScope(RedisClusterArgs args, ComponentTarget target) : TopologyScope(target)
{
    public override RedisClusterArgs Args => args;

    public RedisClusterLayout Layout => field ??= RedisClusterLayout.From(Name, Args);

    public TakeoverDestination TakeoverDestination =>
        new(BackupTopology.Cluster, Args, Args.Shards, Args.ReplicasPerShard)
        {
            WriteServiceTypes = [Args.Service.Type, Args.External?.Type ?? RedisServiceType.ClusterIP],
            WriteRoute = TakeoverSteps.RouteOf(this, Name, Labels.Selector(Name)),
        };

    public BackupSource BackupSource =>
        BackupSource.Create(this, BackupTopology.Cluster, Args, Domain.Apply(HostsIn)) with
        {
            Balance = $"{Args.Balance}",
        };

    /// <summary>The volume of each member.</summary>
    public ServerVolume Data => new(Args.Server.Storage, Labels.Create(Name, Labels.NodeComponent));

    /// <summary>
    /// The placement of members. Members of the same shard are kept apart first, and then all members, which spreads
    /// the masters. With a single StatefulSet the pods have no label for the shard, so only the second rule is
    /// possible.
    /// </summary>
    public Placement PlacementOf(int? shard) =>
        new(Args.Pod, Labels.Selector(Name, shard), Args.Placement)
        {
            NeedsOwnDomain = true,
            Shard = shard,
            RequirableKeys = shard is null ? null : RequirableKeys?.Members,
        };

    private IEnumerable<ShardHost> HostsIn(string domain) =>
        Layout.Members.Select(member => new ShardHost($"{Name}-{member.Shard}", $"{member.Pod}.{domain}"));
}
