using System.Globalization;

namespace RedisInfra.Components;

/// <summary>The rules for a pool.</summary>
internal static class RingValidation
{
    private static readonly ManagedDirectives s_managed = ManagedDirectives.Of(
        ("databases", "twemproxy only supports database 0", ManagedDirectives.LeaveOut));

    public static string Prefix(string pool) => $"Pools[\"{pool}\"].";

    public static bool IsPoolName(string name) =>
        name.Length is > 0 and <= TwemproxyDefaults.MaxPoolNameLength && name != TwemproxyLayout.ReservedPoolName
        && name != ProxyServices.StatsPortName && char.IsAsciiLetterLower(name[0])
        && name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c));

    /// <summary>Whether the text is a valid hash tag: two printable characters without a space.</summary>
    public static bool IsHashTag(string tag) => tag.Length == 2 && tag.All(c => c is > ' ' and <= '~');

    public static void Check(TwemproxyRingArgs pool, Violations found)
    {
        var prefix = Prefix(pool.Name);
        if (!IsPoolName(pool.Name))
        {
            found.Add(
                "RI2102", $"Pools has \"{pool.Name}\"",
                $"a name has 1 to {TwemproxyDefaults.MaxPoolNameLength} lower-case letters and digits, starts with a "
                + $"letter, and isn't {TwemproxyLayout.ReservedPoolName} or {ProxyServices.StatsPortName}",
                "Choose such a name");
        }

        if (pool.Shards is < 1 or > TwemproxyDefaults.MaxShards)
        {
            found.Add(
                "RI2106", $"{prefix}Shards = {pool.Shards}", $"a pool can have 1 to {TwemproxyDefaults.MaxShards}",
                $"Set it to 1 to {TwemproxyDefaults.MaxShards}");
        }
        else
        {
            CheckWeights(prefix, pool, found);
        }

        if (pool.ReplicasPerShard is < 0 or > TwemproxyDefaults.MaxReplicas)
        {
            found.Add(
                "RI2116", $"{prefix}ReplicasPerShard = {pool.ReplicasPerShard}",
                $"a shard has 0 to {TwemproxyDefaults.MaxReplicas}",
                $"Set it to 0 to {TwemproxyDefaults.MaxReplicas}");
        }

        if (pool.HashTag is { } tag && !IsHashTag(tag))
        {
            found.Add(
                "RI2108", $"{prefix}HashTag = \"{tag}\"", "it must be the two characters around a part of the key",
                "Set it to two characters such as {}, or leave it out");
        }

        CheckTimes(prefix, pool, found);
        ServerRules.Check(prefix, pool, s_managed, found);
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static void Warn(TwemproxyRingArgs pool, Violations found)
    {
        var prefix = Prefix(pool.Name);
        var keepsData = RingSpec.From(pool).KeepsData;
        ServerRules.WarnOfSlowSync(prefix, pool.Storage, pool.Persistence, found);
        if (pool.Timeout is null)
        {
            found.Add(
                "RI2151", $"{prefix}Timeout isn't set",
                "a shard that doesn't answer then blocks its clients forever",
                $"Set it, for example to {Milliseconds(TwemproxyDefaults.Timeout)}");
        }

        if (pool.Ejection is not null && keepsData)
        {
            found.Add(
                "RI2152", $"{prefix}EjectAfterFailures is set (auto_eject_hosts), and the pool keeps data",
                "writes go to another shard while one is ejected, and aren't found afterwards",
                "Remove EjectAfterFailures, or use ephemeral storage for a cache");
        }

        if (pool.Distribution == TwemproxyDistribution.Random && (keepsData || pool.Shards > 1))
        {
            found.Add(
                "RI2153", $"{prefix}Distribution = Random", "each request goes to a random shard",
                "Use Ketama");
        }

        if (pool is { Hash: TwemproxyHash.Crc32, Distribution: TwemproxyDistribution.Ketama, Shards: > 1 })
        {
            found.Add(
                "RI2155", $"{prefix}Hash = Crc32 with Ketama",
                "its values are only in a small part of the ring, so nearly all keys are on one shard",
                "Use Murmur or Crc32a for a new pool");
        }

        var impossible = pool.ClientCommands.Select(ProxyCommands.Normal).Distinct()
            .Where(command => !ProxyCommands.CanDo(command)).ToList();
        if (impossible.Count > 0)
        {
            found.Add(
                "RI2154", $"{prefix}ClientCommands has {string.Join(", ", impossible)}",
                "twemproxy doesn't support them and closes the connection",
                "Don't use them, or use a RedisCluster");
        }
    }

    private static void CheckWeights(
        string prefix, TwemproxyRingArgs pool, Violations found)
    {
        foreach (var (shard, weight) in pool.Weights.OrderBy(pair => pair.Key))
        {
            if (shard < 0 || shard >= pool.Shards)
            {
                found.Add(
                    "RI2107", $"{prefix}Weights names shard {shard}", $"the shards are 0 to {pool.Shards - 1}",
                    "Use one of these");
            }

            if (weight is < 1 or > TwemproxyDefaults.MaxWeight)
            {
                found.Add(
                    "RI2107", $"{prefix}Weights[{shard}] = {weight}", $"a weight is 1 to {TwemproxyDefaults.MaxWeight}",
                    $"Set it to 1 to {TwemproxyDefaults.MaxWeight}");
            }
        }
    }

    private static void CheckTimes(
        string prefix, TwemproxyRingArgs pool, Violations found)
    {
        if (pool.Timeout is { } timeout
            && (timeout < TwemproxyDefaults.MinTimeout || timeout > TwemproxyDefaults.MaxTimeout))
        {
            found.Add(
                "RI2112", $"{prefix}Timeout = {Milliseconds(timeout)}",
                "with 0 all requests fail, and clients don't wait longer than a minute", "Set it to 1 ms to 60000 ms");
        }

        if (pool.Ejection is not { } ejection)
            return;
        if (ejection.FailureLimit is < 1 or > 1000)
        {
            found.Add(
                "RI2114", $"{prefix}EjectAfterFailures = {ejection.FailureLimit}",
                "a shard is ejected after 1 to 1000 consecutive failures", "Set it to 1 to 1000");
        }

        if (ejection.RetryTimeout < TwemproxyDefaults.MinRetryTimeout
            || ejection.RetryTimeout > TwemproxyDefaults.MaxRetryTimeout)
        {
            found.Add(
                "RI2114", $"{prefix}EjectFor = {Milliseconds(ejection.RetryTimeout)}",
                "a shard can be ejected for 1 s to 1 h", "Set it to 1 s to 1 h");
        }
    }

    private static string Milliseconds(TimeSpan time) =>
        time.TotalMilliseconds.ToString("0.###", CultureInfo.InvariantCulture) + " ms";
}
