namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="RedisCluster"/>.</summary>
public sealed class RedisClusterArgs : RedisServerTopologyArgs
{
    /// <summary>The number of masters, among which the 16384 slots are distributed.</summary>
    /// <value>3 or more, because fewer can't elect a new master; 3 unless set. At most 1000 members in total.</value>
    [OnChange(ChangeKind.MovesData)]
    public int Shards { get; set; } = RedisClusterDefaults.MinShards;

    /// <summary>
    /// Whether the shards get equal numbers of slots or equal amounts of data. With equal slots, the memory of the keys
    /// decides which slots move when shards are added or removed. With equal bytes, shards may own different numbers of
    /// slots, and an update also corrects an imbalance of over 10 %.
    /// </summary>
    /// <value><see cref="RedisBalance.Slots"/> unless set.</value>
    [OnChange(ChangeKind.MovesData)]
    public RedisBalance Balance { get; set; } = RedisBalance.Slots;

    /// <summary>The number of replicas of each master.</summary>
    /// <value>0 to 5; 1 unless set. With 0, the keys of a shard can't be reached while its pod is unavailable.</value>
    [OnChange(ChangeKind.Live)]
    public int ReplicasPerShard { get; set; } = 1;

    /// <summary>Whether each shard has its own StatefulSet. It can't be changed later.</summary>
    /// <value><see cref="RedisWorkload.PerShard"/> unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public RedisWorkload Workload { get; set; } = RedisWorkload.PerShard;

    /// <summary>
    /// The maximum number of pods that an update restarts at the same time, each in a different shard. Without
    /// replicas, the default is 1. A single StatefulSet only allows 1.
    /// </summary>
    /// <value>1 or more, and fewer than half of the shards; a tenth of the shards unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int? MaxUnavailable { get; set; }

    /// <summary>The kind of address that members announce to clients, for example in MOVED redirects.</summary>
    /// <value><see cref="RedisEndpointType.Ip"/> unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public RedisEndpointType EndpointType { get; set; } = RedisEndpointType.Ip;

    /// <summary>The time without an answer after which a member counts as failed (cluster-node-timeout).</summary>
    /// <value>1 s to 60 s; 15 s unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public TimeSpan NodeTimeout { get; set; } = RedisClusterDefaults.NodeTimeout;

    /// <summary>The Service for clients.</summary>
    /// <value>ClusterIP unless set.</value>
    public RedisServiceArgs Service { get; set; } = new();

    /// <summary>
    /// Access for clients outside of the Kubernetes cluster. It can be switched on and off while pods run. Clients
    /// inside then also use the external addresses.
    /// </summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisExternalArgs? External { get; set; }

    internal int ShardsAtOnce => MaxUnavailable ?? DefaultShardsAtOnce;

    internal int MembersPerShard => 1 + ReplicasPerShard;

    internal override int GraceSeconds => RedisClusterDefaults.GraceSeconds;

    internal override bool CanSpreadMasters => true;

    private protected override bool HasReplicas => ReplicasPerShard > 0;

    private int DefaultShardsAtOnce => ReplicasPerShard == 0 ? 1 : Math.Max(1, Shards / 10);
}

/// <summary>What the shards of a <see cref="RedisCluster"/> have in equal parts.</summary>
public enum RedisBalance
{
    /// <summary>
    /// All shards own the same number of slots, plus or minus 1. When shards are added or removed, the slots that move
    /// are chosen by their bytes.
    /// </summary>
    Slots,

    /// <summary>
    /// All shards hold about the same amount of data. Shards may own different numbers of slots, and every update
    /// corrects an imbalance of over 10 %.
    /// </summary>
    Bytes,
}

/// <summary>The kind of address in redirects to clients (<c>cluster-preferred-endpoint-type</c>).</summary>
public enum RedisEndpointType
{
    /// <summary>The IP of a Service for each member. It stays the same when the pod is replaced.</summary>
    Ip,

    /// <summary>Stable DNS names, for clients that check names in certificates.</summary>
    Hostname,
}

/// <summary>The StatefulSets of a Redis Cluster.</summary>
public enum RedisWorkload
{
    /// <summary>
    /// One StatefulSet for each shard. Updates, disruption budget and placement apply to each shard separately.
    /// </summary>
    PerShard,

    /// <summary>
    /// One StatefulSet for all members. Updates, disruption budget and placement apply to all members together.
    /// </summary>
    Single,
}
