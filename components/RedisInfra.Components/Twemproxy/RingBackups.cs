using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>Describes each pool for its backups.</summary>
internal static class RingBackups
{
    /// <summary>Declares the first part of the backups; null if there are none.</summary>
    public static BackupJobs? Of(TwemproxyScope scope) => scope.Args.Backups is not { } args ? null
        : new(scope, scope.Args, scope.Args.Agent, args, [.. scope.Layout.Rings.Select(ring => SourceOf(scope, ring))]);

    private static BackupSource SourceOf(TwemproxyScope scope, RingLayout ring)
    {
        var spec = ring.Spec;
        var pods = ring.HasReplicas ? Labels.Text(ring.Shards.Select(shard => shard.Pod), Labels.NodeComponent)
            : Labels.Text(Labels.Selector(scope.Name, pool: spec.Name));
        var hosts = scope.NamespaceDomain.Apply(domain =>
            from shard in ring.Shards
            from host in ring.HasReplicas
                ? ReplicatedShards.Hosts(ring, shard) : [$"{shard.Pod}.{scope.Layout.ShardsName}"]
            select (shard.Pod, $"{host}.{domain}"));
        var source = ServerBackups.SourceOf(
            scope, scope.ArgsOf(ring), scope.Args.Image, BackupTopology.Twemproxy, pods, hosts);
        return source with
        {
            Pool = (spec.Name, $"{spec.Hash} {spec.Distribution} {spec.HashTag} {string.Join(',', spec.Weights)}"),
        };
    }
}
