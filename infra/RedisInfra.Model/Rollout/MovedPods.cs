namespace RedisInfra.Model.Rollout;

/// <summary>The kind of pods that a Rollout moves if they share a node or zone needlessly.</summary>
public enum MovedPods
{
    /// <summary>The pods of StatefulSets. Each StatefulSet is spread by itself.</summary>
    Servers,

    /// <summary>The pods of StatefulSets that are the shards of a Redis Cluster, whose masters vote.</summary>
    Shards,

    /// <summary>The pods of a Deployment, which have no data.</summary>
    Proxies,
}
