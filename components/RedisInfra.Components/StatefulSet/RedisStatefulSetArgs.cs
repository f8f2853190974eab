namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="RedisStatefulSet"/>.</summary>
public sealed class RedisStatefulSetArgs : RedisComponentArgs, IRedisServer
{
    /// <summary>
    /// The number of servers. A change moves no keys. A smaller number removes the last servers, which needs consent
    /// unless they are empty. Their files stay unless the retention policy is Delete, and a server that is added again
    /// starts with the keys in these files.
    /// </summary>
    /// <value>1 to 1000; 3 unless set.</value>
    [OnChange(ChangeKind.Live | ChangeKind.LosesData)]
    public int Shards { get; set; } = ShardLayout.DefaultCount;

    /// <summary>
    /// The maximum number of servers that an update restarts at the same time. They are down meanwhile.
    /// </summary>
    /// <value>1, or more but fewer than half of the shards; 1 unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int MaxUnavailable { get; set; } = 1;

    /// <summary>
    /// The settings of the servers, such as their storage, their memory and their directives. They have the defaults
    /// and limits of servers behind twemproxy. <see cref="RedisServerArgs.Restore"/> is refused.
    /// </summary>
    /// <value>512Mi of memory, and an AOF on 8Gi PVCs unless set.</value>
    public RedisServerArgs Server { get; set; } = new();

    internal override int GraceSeconds => ShardLayout.GraceSeconds;

    internal override IReadOnlyList<IRedisServer> Servers => [this];

    RedisServerArgs IRedisServer.Args => Server;

    bool IRedisServer.IsBehindTwemproxy => true;

    bool IRedisServer.HasReplicas => false;
}
