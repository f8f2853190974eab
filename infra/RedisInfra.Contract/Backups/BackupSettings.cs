using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>The settings of a Job for backups. They contain no secrets.</summary>
/// <param name="Deployment">
/// "namespace/name". Backups of other deployments in the same backup storage are left alone.
/// </param>
/// <param name="Topology">The topology of the deployment.</param>
/// <param name="Servers">All masters and replicas.</param>
/// <param name="Image">Their image.</param>
/// <param name="Target">The folder of the backups, as rclone names it.</param>
/// <param name="Keep">Which backups are kept.</param>
public sealed record BackupSettings(
    string Deployment, BackupTopology Topology, IReadOnlyList<BackupServer> Servers, string Image, string Target,
    Retention Keep) : IDocument
{
    /// <summary>The same folder in messages, such as "s3://bucket/orders".</summary>
    public string Place { get; init; } = Target;

    /// <summary>A string that changes when keys of a pool belong to other shards; "" for other topologies.</summary>
    public string Ring { get; init; } = "";

    /// <summary>A string that differs for each change that may lose data; "" if none may.</summary>
    public string Consent { get; init; } = "";

    /// <summary>
    /// Whether snapshots are encrypted, and manifests signed, with <see cref="BackupLayout.Key"/>. Only signed
    /// backups are read then.
    /// </summary>
    public bool IsEncrypted { get; init; }

    /// <summary>
    /// The fingerprint that the key must have, or <see cref="BackupKey.None"/>. It is the declared fingerprint, or else
    /// the one that the deployment has used so far. Null for a restore, and until a new deployment's key is checked.
    /// </summary>
    public string? RequiredFingerprint { get; init; }

    /// <summary>The fingerprint of the key that the Job has read; null without a key. The agent sets it.</summary>
    public string? KeyFingerprint { get; init; }

    /// <summary>The identity of the deployment's Kubernetes cluster (ADR 0021); "" for a restore.</summary>
    public string ClusterIdentity { get; init; } = "";

    /// <summary>How a backup finds out that keys have disappeared since its predecessor.</summary>
    public DropDetection DropDetection { get; init; }

    /// <summary>How long a backup waits for a failover, a move or a save to end. 5 minutes by default.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>The time and the disk space that the Job has; null outside of Kubernetes.</summary>
    public JobSize? Size { get; init; }

    /// <summary>What the servers should get from the target; null unless the Job restores.</summary>
    public RestoreRequest? Restore { get; init; }

    /// <summary>What a test restore needs to imitate the deployment; null for other Jobs.</summary>
    public RestoreTestSpec? Test { get; init; }

    /// <summary>
    /// Whether this deployment has taken the backup, in this Kubernetes cluster and with its current key. Only such
    /// backups count for retention, and only they are deleted by it. A restore has no backups of its own.
    /// </summary>
    public bool IsOwn(StoredBackup backup) =>
        backup.Manifest is { } manifest
        && manifest.Deployment == Deployment
        && manifest.ClusterIdentity == ClusterIdentity
        && manifest.KeyFingerprint == KeyFingerprint;

    /// <summary>
    /// Whether the backup may be this deployment's. An unreadable backup counts, so that an older backup isn't silently
    /// used instead of it, unless it names another deployment, another Kubernetes cluster or another key.
    /// </summary>
    public bool MayBeOwn(StoredBackup backup)
    {
        var namesOtherDeployment = backup.NamedDeployment is { } named && named != Deployment;
        var namesOtherCluster = backup.Unverified?.Manifest is { } claim && claim.ClusterIdentity != ClusterIdentity;
        var isUnknown = backup is { Manifest: null, IsUnreadable: true, NeedsOtherKey: false };
        return IsOwn(backup) || (isUnknown && !namesOtherDeployment && !namesOtherCluster);
    }

    /// <summary>The <see cref="KeyFingerprint"/>, or <see cref="BackupKey.None"/>.</summary>
    public string FingerprintOrNone() => KeyFingerprint ?? BackupKey.None;

    /// <summary>
    /// The refusal of a new deployment's key if the backups that it continues have another one; otherwise null. Only a
    /// deployment that requires no key yet is compared with the backup storage. So nobody who can only write there can
    /// stop the backups of a deployment, or make its changed key pass.
    /// </summary>
    public Diagnostic? CheckFirstKey(IReadOnlyList<StoredBackup> stored)
    {
        if (RequiredFingerprint is not null)
            return null;

        var found = FingerprintOrNone();
        var newest = BackupOrder.NewestFirst(stored.Select(backup => backup.AsClaimed()))
            .Find(backup => backup.NamedFingerprint is not null && backup.NamedDeployment == Deployment);
        if (newest is null || newest.NamedFingerprint == found)
            return null;

        var key = BackupKey.Describe(newest.NamedFingerprint!);
        return BackupKey.Changed(Place, $"The newest backup, {newest.Id}, was taken with {key}", found);
    }

    /// <summary>The <see cref="BackupManifest.Origin"/> of this deployment's backups.</summary>
    public string Origin() => BackupManifest.OriginOf(Deployment, ClusterIdentity);

    /// <summary>The names of the declared shards. The position of a name is the number of its shard.</summary>
    public List<string> ShardNames() => [.. Servers.Select(server => server.Shard).Distinct()];

    public int CountShards() => Servers.DistinctBy(server => server.Shard).Count();
}

/// <summary>A declared server of a deployment that is backed up.</summary>
/// <param name="Shard">The name of its shard; in a pool, its name in the ring.</param>
/// <param name="Host">Its host name.</param>
/// <param name="Port">Its port.</param>
public sealed record BackupServer(string Shard, string Host, int Port)
{
    /// <summary>"host:port".</summary>
    public override string ToString() => new ServerAddress(Host, Port).ToString();
}

/// <summary>How a backup finds out that keys have disappeared: see the agent's <c>KeyDrops</c>.</summary>
public enum DropDetection
{
    /// <summary>By the numbers of keys, and by a sample of their names.</summary>
    Names,

    /// <summary>Only by the numbers of keys.</summary>
    Counts,

    /// <summary>Not at all.</summary>
    None,
}

/// <summary>The settings with which the server of a test restore imitates a master of the deployment.</summary>
/// <param name="Request">What a restore into the deployment would request, without a backup.</param>
/// <param name="UserRules">The ACL permissions of the user that restores.</param>
public sealed record RestoreTestSpec(RestoreRequest Request, string UserRules)
{
    public const int DefaultPort = 6379;

    /// <summary>The port of the test server on the pod's loopback interface.</summary>
    public int Port { get; init; } = DefaultPort;
}
