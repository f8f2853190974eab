namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>The phases of moving a ring's keys, as servers record them. Each allows more than the one before.</summary>
public enum RingMovePhase
{
    /// <summary>No move has started.</summary>
    None,

    /// <summary>Keys are being copied to their new servers. The old proxies are in use.</summary>
    Copying,

    /// <summary>The old proxies may be stopped. The old servers have the valid data.</summary>
    Stopping,

    /// <summary>
    /// The new servers have all keys, and the new proxies may be in use. The data of the old servers isn't valid any
    /// more.
    /// </summary>
    Switched,
}
