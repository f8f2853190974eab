namespace RedisInfra.Components;

/// <summary>The arguments of topologies whose Redis servers all have the same settings.</summary>
public abstract class RedisServerTopologyArgs : RedisTopologyArgs, IRedisServer
{
    private protected RedisServerTopologyArgs()
    {
    }

    /// <summary>The settings of the servers, such as their storage, their memory and their directives.</summary>
    /// <value>512Mi of memory, and an AOF on 8Gi PVCs unless set.</value>
    public RedisServerArgs Server { get; set; } = new();

    /// <summary>
    /// Whether the default user can log in. If it can't, applications need one of
    /// <see cref="RedisComponentArgs.Users"/>, and the connection string contains the first of them.
    /// </summary>
    /// <value>true unless set.</value>
    [OnChange(ChangeKind.Live)]
    public bool DefaultUser { get; set; } = true;

    internal override bool HasDefaultUser => DefaultUser;

    internal override IReadOnlyList<IRedisServer> Servers => [this];

    RedisServerArgs IRedisServer.Args => Server;

    bool IRedisServer.IsBehindTwemproxy => IsShardOfPool;

    bool IRedisServer.HasReplicas => HasReplicas;

    int? IRedisServer.RequiredReplicas => RequiredReplicas;

    private protected virtual bool IsShardOfPool => false;

    private protected virtual bool HasReplicas => false;

    private protected virtual int? RequiredReplicas => null;
}
