using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments of a <see cref="RedisSentinel"/>.</summary>
public sealed class RedisSentinelArgs : RedisServerTopologyArgs
{
    /// <summary>The number of replicas of the master.</summary>
    /// <value>1 to 19; 2 unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public int Replicas { get; set; } = SentinelDefaults.Members - 1;

    /// <summary>The number of Redis servers: the master and its replicas.</summary>
    internal int Members => 1 + Replicas;

    private protected override bool HasReplicas => Replicas > 0;

    /// <summary>
    /// The name by which clients ask the Sentinels for the master, such as mymaster. It can't be changed later.
    /// </summary>
    /// <value>At most 128 letters, digits, dots, hyphens and underscores; the component's name unless set.</value>
    [OnChange(ChangeKind.Refused)]
    public string? MasterName { get; set; }

    /// <summary>The number of Sentinels.</summary>
    /// <value>3, 5, 7 or 9; 3 unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public int Sentinels { get; set; } = SentinelDefaults.Sentinels;

    /// <summary>
    /// The number of Sentinels that must agree that the master has failed. A failover also needs a majority of them.
    /// </summary>
    /// <value>
    /// 2 to <see cref="Sentinels"/> - 1, so that a Sentinel can fail together with the master; a majority unless set.
    /// </value>
    [OnChange(ChangeKind.Restart)]
    public int? Quorum { get; set; }

    /// <summary>The time without an answer after which a Sentinel considers the master failed.</summary>
    /// <value>1 s to 60 s; 5 s unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public TimeSpan DownAfter { get; set; } = SentinelDefaults.DownAfter;

    /// <summary>
    /// The maximum duration of a failover. If a failover fails, the Sentinels try again when twice this time has passed
    /// since its start.
    /// </summary>
    /// <value>10 s to 10 min; 60 s unless set.</value>
    [OnChange(ChangeKind.Restart)]
    public TimeSpan FailoverTimeout { get; set; } = SentinelDefaults.FailoverTimeout;

    /// <summary>
    /// The number of connected replicas that the master needs to accept writes (min-replicas-to-write, with
    /// min-replicas-max-lag 10). A master that is cut off by a network partition refuses writes whatever this value is.
    /// Above 0, writes also stop when too many replicas fail.
    /// </summary>
    /// <value>0 to <see cref="Replicas"/>; 0 unless set.</value>
    [OnChange(ChangeKind.Live)]
    public int? MinReplicasToWrite { get; set; }

    /// <summary>Memory and CPU of each Sentinel.</summary>
    /// <value>64Mi and 50m unless set.</value>
    public RedisResourcesArgs SentinelResources { get; set; } = new();

    internal ContainerResources EffectiveSentinelResources => SentinelResources.OrDefaults("64Mi", "50m");

    /// <summary>
    /// The password of the Sentinels. Clients such as StackExchange.Redis use the same password for Sentinels and
    /// members.
    /// </summary>
    /// <value>Like <see cref="RedisComponentArgs.Password"/>; the members' password unless set.</value>
    [OnChange(ChangeKind.Live)]
    public Input<string>? SentinelPassword { get; set; }

    /// <summary>
    /// ACL users of the Sentinels, for clients that support Sentinel. StackExchange.Redis uses the same user for
    /// Sentinels and members.
    /// </summary>
    /// <value>
    /// At most 100; none unless set. A user that also exists in <see cref="RedisComponentArgs.Users"/> has the same
    /// password unless it declares its own.
    /// </value>
    [OnChange(ChangeKind.Live | ChangeKind.Restart)]
    public List<RedisUserArgs> SentinelUsers { get; set; } = [];

    /// <summary>
    /// The proxies (HAProxy) for writes and reads. They follow failovers, so clients need no support for Sentinel.
    /// </summary>
    /// <value>2 proxies unless set. With null there are none, and clients must support Sentinel.</value>
    [OnChange(ChangeKind.Live)]
    public RedisSentinelProxyArgs? Proxy { get; set; } = new();

    /// <summary>
    /// The Service of the Sentinels, for clients that support Sentinel. The Sentinels return names that only resolve
    /// inside the Kubernetes cluster.
    /// </summary>
    /// <value>ClusterIP unless set.</value>
    public RedisServiceArgs SentinelService { get; set; } = new();

    /// <summary>Access to the master for clients outside of the Kubernetes cluster, through the proxies.</summary>
    /// <value>None unless set.</value>
    [OnChange(ChangeKind.Live)]
    public RedisExternalArgs? External { get; set; }

    /// <summary>The twemproxy pool that has this set as a shard; null if the program declares the set.</summary>
    internal EnclosingPool? Pool { get; set; }

    internal override int GraceSeconds => SentinelDefaults.GraceSeconds;

    private protected override bool IsShardOfPool => Pool is not null;

    private protected override int? RequiredReplicas => MinReplicasToWrite ?? 0;

    internal int Majority => (Sentinels / 2) + 1;

    internal int EffectiveQuorum => Quorum ?? Majority;
}
