namespace RedisInfra.Components;

/// <summary>What happens to the PVCs of removed members, and of a destroyed deployment.</summary>
public enum RedisRetentionPolicy
{
    /// <summary>The PVCs are kept, and <c>destroy</c> lists them.</summary>
    Retain,

    /// <summary>The PVCs are deleted with their data.</summary>
    Delete,
}
