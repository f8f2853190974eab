namespace RedisInfra.Redis.ClusterNodes;

/// <summary>The flags in a line of <c>CLUSTER NODES</c>.</summary>
[Flags]
public enum NodeFlags
{
    /// <summary><c>noflags</c>.</summary>
    None = 0,

    /// <summary>The node that answered.</summary>
    Myself = 1,

    /// <summary>A master.</summary>
    Master = 2,

    /// <summary>A replica (<c>slave</c> in the text).</summary>
    Replica = 4,

    /// <summary>Suspected to be down (<c>fail?</c>).</summary>
    PossiblyFailed = 8,

    /// <summary>Agreed to be down by a majority (<c>fail</c>).</summary>
    Failed = 16,

    /// <summary>The handshake after CLUSTER MEET is still running, so the node's id is temporary.</summary>
    Handshake = 32,

    /// <summary>No address known.</summary>
    NoAddress = 64,

    /// <summary>A replica that never starts a failover.</summary>
    NoFailover = 128,
}
