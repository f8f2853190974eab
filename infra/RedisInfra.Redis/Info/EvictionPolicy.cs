namespace RedisInfra.Redis.Info;

/// <summary>Which keys a value of maxmemory-policy lets a full server evict.</summary>
public static class EvictionPolicy
{
    public static bool EvictsAnyKey(string policy) => policy.StartsWith("allkeys", StringComparison.Ordinal);

    public static bool EvictsOnlyExpiringKeys(string policy) => policy.StartsWith("volatile", StringComparison.Ordinal);

    /// <summary>Whether a server has keys that its policy may evict.</summary>
    public static bool CanEvict(InfoText info)
    {
        var policy = info.Text("maxmemory_policy");
        return EvictsAnyKey(policy)
            || (EvictsOnlyExpiringKeys(policy) && info.ExpiringKeyCount > 0);
    }
}
