namespace RedisInfra.Components;

/// <summary>A pool of shards with its own port on the proxies.</summary>
public sealed class TwemproxyServerPoolArgs : TwemproxyRingArgs, IRedisServer
{
    /// <summary>
    /// The name of the pool. It is used in nutcracker's configuration, for the pods and for the port of the Service.
    /// </summary>
    /// <value>1 to 15 lower-case letters and digits, starting with a letter; main unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public string Name { get; set; } = "main";

    /// <summary>The number of shards.</summary>
    /// <value>1 to 1000; 3 unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.MovesData | ChangeKind.LosesData)]
    public int Shards { get; set; } = ShardLayout.DefaultCount;

    /// <summary>
    /// The number of replicas of each shard. A shard with replicas has three Sentinels of its own, and the proxies
    /// follow its failovers.
    /// </summary>
    /// <value>0 to 4; 0 unless set. It can't be changed from or to 0 later.</value>
    [OnChange(ChangeKind.Live | ChangeKind.Refused)]
    public int ReplicasPerShard { get; set; }

    /// <summary>
    /// The maximum number of shards that an update restarts at the same time. Shards without replicas are down
    /// meanwhile.
    /// </summary>
    /// <value>1, or more but fewer than half of the shards; 1 unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int MaxUnavailable { get; set; } = 1;

    /// <summary>The weights of shards that store more keys than the others.</summary>
    /// <value>Shard numbers from 0, each with a weight of 1 to 1000; 1 unless set.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.MovesData | ChangeKind.LosesData)]
    public Dictionary<int, int> Weights { get; set; } = [];

    /// <summary>
    /// The reaction to a later change of <see cref="Shards"/>, <see cref="Weights"/>,
    /// <see cref="TwemproxyRingArgs.Hash"/>, <see cref="TwemproxyRingArgs.HashTag"/> or
    /// <see cref="TwemproxyRingArgs.Distribution"/>, after which keys belong to other shards.
    /// </summary>
    /// <value><see cref="TwemproxyRingChange.Move"/> unless set.</value>
    [OnChange(ChangeKind.Nothing)]
    public TwemproxyRingChange OnRingChange { get; set; } = TwemproxyRingChange.Move;

    /// <summary>The settings of the pool's servers, such as their storage, their memory and their directives.</summary>
    /// <value>512Mi of memory, and an AOF on 8Gi PVCs unless set.</value>
    public RedisServerArgs Server { get; set; } = new();

    RedisServerArgs IRedisServer.Args => Server;

    string IRedisServer.PoolName => Name;

    bool IRedisServer.IsBehindTwemproxy => true;

    bool IRedisServer.HasReplicas => ReplicasPerShard > 0;
}

/// <summary>The reaction of a deployment to a change after which keys belong to other shards.</summary>
public enum TwemproxyRingChange
{
    /// <summary>
    /// The keys are moved while clients use them. Writes only wait for a moment, while the proxies switch to the new
    /// ring.
    /// </summary>
    Move,

    /// <summary>
    /// The proxies switch to the new ring, and keys that belong to other shards are lost. A warning shows how many.
    /// </summary>
    Remap,

    /// <summary>The change is refused before anything is modified.</summary>
    Refuse,
}
