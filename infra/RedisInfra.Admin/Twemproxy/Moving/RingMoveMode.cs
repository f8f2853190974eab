namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>The ways to treat keys that the new ring places at another server.</summary>
public enum RingMoveMode
{
    /// <summary>Move them, with their last acknowledged value and their remaining time to live.</summary>
    Exact,

    /// <summary>Delete them, so that no later change of the ring brings old values back.</summary>
    Cache,
}
