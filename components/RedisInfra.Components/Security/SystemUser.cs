using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>
/// An ACL user that the component itself needs, with the permissions for one task. So applications can change their
/// password, or switch the default user off, without any effect on replication, failovers or metrics.
/// </summary>
/// <param name="Task">The part of its name after <see cref="Prefix"/>, and the name of its password's file.</param>
/// <param name="Rules">Its permissions at Redis servers; null if it doesn't exist there.</param>
/// <param name="SentinelRules">Its permissions at Sentinels; null if it doesn't exist there.</param>
internal sealed record SystemUser(string Task, string? Rules, string? SentinelRules)
{
    /// <summary>The first part of the names of all these users. Declared users can't have this prefix.</summary>
    public const string Prefix = PodLayout.SystemUserPrefix;

    /// <summary>The user for administrators, and for an agent whose own user is broken. It may do everything.</summary>
    public static SystemUser Admin { get; } = new("admin", "~* &* +@all", "&* +@all");

    /// <summary>
    /// The user of the provider and the command line. They change roles and move keys of any kind, but may neither
    /// change users nor stop a server. No pod has its password.
    /// </summary>
    public static SystemUser Provider { get; } = new(
        PodLayout.ProviderPassword,
        "resetchannels ~* +@connection +info +role +cluster +replicaof +config|get +config|set +bgsave +function"
        + " +eval +multi +exec +scan +randomkey +dbsize +exists +pttl +type +memory|usage +get +set +setex +psetex"
        + " +dump +restore +restore-asking +migrate +del +unlink +flushall",
        "resetchannels +@connection +info +role +sentinel");

    /// <summary>
    /// The user with which replicas copy from their master (redis.io, "ACL"). Valkey's dual-channel replication asks
    /// for the snapshot with SYNC.
    /// </summary>
    public static SystemUser Replica { get; } = new("replica", "resetchannels +psync +sync +replconf +ping", null);

    /// <summary>
    /// The replication user in a Valkey cluster, whose masters also use it to write the keys of migrating slots. It may
    /// run all of CLUSTER: older servers would refuse a rule for only CLUSTER SYNCSLOTS, and they get the rules first
    /// when the engine changes.
    /// </summary>
    public static SystemUser ValkeyClusterReplica { get; } = Replica with
    {
        Rules = $"{Replica.Rules} ~* +@write -flushall -flushdb +pfcount +select +multi +exec +cluster",
    };

    /// <summary>The user with which Sentinels connect to servers (redis.io, "ACL") and to one another.</summary>
    public static SystemUser Sentinel { get; } = new(
        "sentinel",
        "&* +multi +slaveof +ping +exec +subscribe +psubscribe +config|rewrite +role +publish +info +client|setname"
        + " +client|kill +script|kill",
        "&* +ping +publish +client|setname +sentinel|is-master-down-by-addr");

    /// <summary>The user with which twemproxy's agents follow the master, and ask which ring they must use.</summary>
    public static SystemUser Proxy { get; } = new(
        "proxy", "resetchannels +client|kill +function|list",
        "resetchannels &+switch-master +subscribe +sentinel|get-master-addr-by-name");

    /// <summary>
    /// The user of redis_exporter. It can read metrics, but no keys, channels or settings, because CONFIG GET reveals
    /// passwords.
    /// </summary>
    public static SystemUser Exporter { get; } = new(
        "exporter",
        "resetchannels +info +client|setname +cluster|info +slowlog|len +slowlog|get +latency|latest"
        + " +latency|histogram",
        "resetchannels +info +client|setname +sentinel|masters +sentinel|ckquorum +sentinel|sentinels"
        + " +sentinel|slaves");

    /// <summary>The user that takes backups. It gets snapshots and samples keys, but can't change data.</summary>
    public static SystemUser Backup { get; } = new(
        "backup",
        "resetchannels ~* +sync +replconf +info +cluster|info +cluster|nodes +function|list +client|pause +select"
        + " +randomkey +pttl",
        null);

    /// <summary>
    /// The user that restores. It can change any key, but can't flush a server, or read settings, which include
    /// passwords. The commands that write aren't listed, because older servers refuse a rule for a newer command.
    /// </summary>
    public static SystemUser Restore { get; } = new(
        "restore",
        "resetchannels ~* +@write -@dangerous +restore +scan +exists +strlen +llen +scard +zcard +hlen +xlen +select"
        + " -function +function|list +function|dump +function|load +function|delete"
        + " +info +cluster|info +cluster|nodes +bgsave +get +getbit +client|no-evict",
        null);

    public string Name => Prefix + Task;
}
