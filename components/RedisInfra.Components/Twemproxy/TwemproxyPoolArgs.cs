namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="TwemproxyPool"/>.</summary>
public sealed class TwemproxyPoolArgs : RedisTopologyArgs
{
    /// <summary>The pools of shards. All use the same proxies, each with its own port.</summary>
    /// <value>1 or more, with different names and ports.</value>
    [OnChange(ChangeKind.Restart | ChangeKind.LosesData)]
    public List<TwemproxyServerPoolArgs> Pools { get; set; } = [];

    /// <summary>The settings of the proxies.</summary>
    /// <value>2 proxies unless set.</value>
    public TwemproxyProxyArgs Proxy { get; set; } = new();

    /// <summary>The Service for clients, with a port for each pool.</summary>
    /// <value>ClusterIP unless set. A node port is only possible with a single pool.</value>
    public RedisServiceArgs Service { get; set; } = new();

    internal override int GraceSeconds => Pools.Any(pool => pool.ReplicasPerShard > 0)
        ? Math.Max(SentinelDefaults.GraceSeconds, ShardLayout.GraceSeconds)
        : ShardLayout.GraceSeconds;

    internal override IReadOnlyList<IRedisServer> Servers => Pools;
}
