using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Twemproxy;

namespace RedisInfra.Components;

/// <summary>Declares the checks of each pool's backups and restore.</summary>
internal static class RingBackups
{
    /// <summary>Declares the checks of the backups; null if no backups are declared.</summary>
    public static BackupJobs? DeclareBackupChecks(TwemproxyScope scope) =>
        BackupJobs.DeclareChecks(scope, [.. scope.Rings.Select(ring => SourceOf(scope, ring))]);

    /// <summary>Declares the checks of restores, and returns each pool's restore; null if it has none.</summary>
    public static List<RestoreJob?> DeclareRestoreChecks(TwemproxyScope scope) =>
        [.. scope.Rings.Select(ring => RestoreJob.DeclareCheck(scope, SourceOf(scope, ring)))];

    private static BackupSource SourceOf(TwemproxyScope scope, RingLayout ring)
    {
        var pool = ring.Args;
        var pods = ring.HasReplicas
            ? Labels.Text(ring.Shards.Select(shard => shard.Pod), Labels.NodeComponent)
            : Labels.Text(Labels.Selector(scope.Name, pool: pool.Name));
        var hosts = scope.NamespaceDomain.Apply(domain => ring.Shards.SelectMany(
            shard => shard.Hosts.Select(host => new ShardHost(shard.Pod, $"{host}.{domain}"))));
        var weights = ring.Shards.Select(shard => shard.Weight);
        return BackupSource.Create(scope, BackupTopology.Twemproxy, ring.Args, hosts, pods) with
        {
            Ring = $"{pool.Hash} {pool.Distribution} {pool.HashTag} {string.Join(',', weights)}",
            // A restore needs no real addresses, because only the shards' names decide which shard has a key.
            RingLines = RingFenceText.Lines(ring.RingWith(hostOf: shard => shard)),
        };
    }
}
