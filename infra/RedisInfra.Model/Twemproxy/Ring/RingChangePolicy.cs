namespace RedisInfra.Model.Twemproxy.Ring;

/// <summary>What happens if a change of a pool would make keys belong to other shards.</summary>
public enum RingChangePolicy
{
    /// <summary>The keys are moved.</summary>
    Move,

    /// <summary>The keys are given up.</summary>
    Remap,

    /// <summary>The change is refused.</summary>
    Refuse,
}
