using RedisInfra.Model.Backups;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Components;

/// <summary>Describes each pool for its backups and its restore.</summary>
internal static class RingBackups
{
    /// <summary>Declares the first part of the backups; null if there are none.</summary>
    public static BackupJobs? Create(TwemproxyScope scope) => scope.Args.Backups is not { } args ? null
        : new(scope, scope.Args, scope.Args.Agent, args, [.. scope.Layout.Rings.Select(ring => SourceOf(scope, ring))]);

    public static IReadOnlyList<string> RolesOfRestores(TwemproxyPoolArgs args) =>
        [.. args.Pools.Where(pool => pool.Restore is not null).Select(pool => RestoreJob.RoleOf(pool.Name))];

    /// <summary>Declares the first part of each restore. They are returned by pool, in this order.</summary>
    public static OrderedDictionary<string, RestoreJob> Restores(TwemproxyScope scope) => new(
        from ring in scope.Layout.Rings
        where scope.ArgsOf(ring).Restore is not null
        select KeyValuePair.Create(ring.Spec.Name, new RestoreJob(
            scope, scope.Args, scope.Args.Agent, scope.ArgsOf(ring), SourceOf(scope, ring), LinesOf(ring))));

    /// <summary>The places of keys only depend on the names of the shards, not on their addresses.</summary>
    private static string LinesOf(RingLayout ring) => RingFenceText.Lines(new(
        ring.Spec.Name,
        [.. ring.Shards.Select(shard => new RingServer(shard.Pod, shard.Pod, ServerDefaults.Port, shard.Weight))])
    {
        Hash = RingNames.Hashes.First(hash => hash.Name == NutcrackerNames.NameOf(ring.Spec.Hash)).Hash,
        HashTag = ring.Spec.HashTag ?? "",
        Distribution = RingNames.Distributions
            .First(one => one.Name == NutcrackerNames.NameOf(ring.Spec.Distribution)).Distribution,
    });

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
            scope, scope.ArgsOf(ring), scope.Args, BackupTopology.Twemproxy, pods, hosts);
        return source with
        {
            Pool = (spec.Name, $"{spec.Hash} {spec.Distribution} {spec.HashTag} {string.Join(',', spec.Weights)}"),
        };
    }
}
