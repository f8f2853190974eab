namespace RedisInfra.Redis.ClusterNodes;

/// <summary>The direction in which the keys of an open slot move.</summary>
public enum OpenSlotDirection
{
    /// <summary>Away from the node: <c>[93-&gt;-id]</c>.</summary>
    Migrating,

    /// <summary>To the node: <c>[93-&lt;-id]</c>.</summary>
    Importing,
}
