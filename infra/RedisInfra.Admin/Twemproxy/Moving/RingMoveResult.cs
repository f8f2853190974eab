namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The result of a successful run.</summary>
public enum RingMoveResult
{
    /// <summary>The new ring is in use, and every key is where it belongs.</summary>
    Moved,

    /// <summary>Both rings place every key at the same server; neither keys nor proxies were changed.</summary>
    Same,

    /// <summary>An earlier run had already finished; neither keys nor proxies were changed.</summary>
    AlreadyDone,

    /// <summary>The old ring is valid again, and the copies are deleted.</summary>
    Undone,
}
