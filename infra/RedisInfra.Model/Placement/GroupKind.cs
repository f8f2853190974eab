namespace RedisInfra.Model.Placement;

/// <summary>The kinds of <see cref="PodGroup"/>.</summary>
public enum GroupKind
{
    RedisCluster,
    SentinelSet,
    Ensemble,
    SingleServers,
    Proxies,
}
