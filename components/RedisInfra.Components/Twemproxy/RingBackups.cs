using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Components;

/// <summary>Declares the checks of each pool's backups and restore.</summary>
internal static class RingBackups
{
    /// <summary>Declares the checks of the backups; null if no backups are declared.</summary>
    public static BackupJobs? DeclareBackupChecks(TwemproxyScope scope) =>
        BackupJobs.DeclareChecks(scope, [.. scope.Layout.Rings.Select(ring => SourceOf(scope, ring))]);

    /// <summary>Declares the check of each restore. All later children wait for these checks.</summary>
    /// <returns>The restores by the name of their pool.</returns>
    public static Dictionary<string, RestoreJob> DeclareRestoreChecks(TwemproxyScope scope)
    {
        var restores = new Dictionary<string, RestoreJob>();
        RestoreJob? last = null;
        foreach (var ring in scope.Layout.Rings)
        {
            if (scope.ArgsOf(ring).Restore is not { } args)
                continue;
            last = new RestoreJob(scope, args, SourceOf(scope, ring));
            restores.Add(ring.Spec.Name, last);
        }

        // The last check waits for the checks before it.
        if (last is not null)
            scope.LaterChildrenWaitFor(last.Check);
        return restores;
    }

    /// <summary>
    /// Formats the ring for a restore. It has no real addresses, because only the shards' names decide which shard has
    /// a key.
    /// </summary>
    private static string FormatRing(RingLayout ring)
    {
        var servers = ring.Shards.Select(
            shard => new RingServer(shard.Pod, shard.Pod, ServerDefaults.Port, shard.Weight));
        return RingFenceText.Lines(new(ring.Spec.Name, [.. servers])
        {
            Hash = NutcrackerNames.ToModel(ring.Spec.Hash),
            HashTag = ring.Spec.HashTag ?? "",
            Distribution = NutcrackerNames.ToModel(ring.Spec.Distribution),
        });
    }

    private static BackupSource SourceOf(TwemproxyScope scope, RingLayout ring)
    {
        var spec = ring.Spec;
        var pods = ring.HasReplicas
            ? Labels.Text(ring.Shards.Select(shard => shard.Pod), Labels.NodeComponent)
            : Labels.Text(Labels.Selector(scope.Name, pool: spec.Name));
        var hosts = scope.NamespaceDomain.Apply(domain => HostsOf(scope, ring, domain));
        return BackupSource.Create(scope, BackupTopology.Twemproxy, scope.ArgsOf(ring), hosts, pods) with
        {
            Pool = spec.Name,
            Ring = $"{spec.Hash} {spec.Distribution} {spec.HashTag} {string.Join(',', spec.Weights)}",
            RingLines = FormatRing(ring),
        };
    }

    private static IEnumerable<ShardHost> HostsOf(TwemproxyScope scope, RingLayout ring, string domain)
    {
        foreach (var shard in ring.Shards)
        {
            var hosts = ring.HasReplicas
                ? ReplicatedShards.Hosts(ring, shard)
                : [$"{shard.Pod}.{scope.Layout.ShardsName}"];
            foreach (var host in hosts)
                yield return new ShardHost(shard.Pod, $"{host}.{domain}");
        }
    }
}
