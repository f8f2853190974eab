using Pulumi;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for a pool.</summary>
internal static class RingRules
{
    /// <summary>The objects of a pool with this name would have the same names as those of the proxies.</summary>
    private const string ReservedPoolName = "proxy";

    public static bool IsPoolName(string name)
    {
        var isReserved = name is ReservedPoolName or ProxyServices.StatsPortName;
        var hasValidLength = name.Length is > 0 and <= TwemproxyDefaults.MaxPoolNameLength;
        if (isReserved || !hasValidLength)
            return false;
        return char.IsAsciiLetterLower(name[0]) && name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c));
    }

    /// <summary>Whether the text is a valid hash tag: two printable characters without a space.</summary>
    public static bool IsHashTag(string tag) => tag.Length == 2 && tag.All(c => c is > ' ' and <= '~');

    public static void Check(TwemproxyServerPoolArgs pool, Input<string> image, Violations violations)
    {
        var prefix = IRedisServer.PoolPrefix(pool.Name);
        if (!IsPoolName(pool.Name))
        {
            violations.AddInvalidName(
                "Pools", pool.Name,
                $"The name of a pool has 1 to {TwemproxyDefaults.MaxPoolNameLength} lower-case letters and digits, "
                + $"starts with a letter, and isn't {ReservedPoolName} or "
                + $"{ProxyServices.StatsPortName}.");
        }

        violations.RequireRange($"{prefix}Shards", pool.Shards, 1, ShardLayout.MaxCount);
        if (pool.Shards is >= 1 and <= ShardLayout.MaxCount)
            CheckWeights(prefix, pool, violations);
        ShardLayout.CheckMaxUnavailable($"{prefix}MaxUnavailable", pool.MaxUnavailable, pool.Shards, violations);
        violations.RequireRange($"{prefix}ReplicasPerShard", pool.ReplicasPerShard, 0, TwemproxyDefaults.MaxReplicas);
        CheckRing(prefix, pool, violations);
        RedisServerRules.Check(pool, image, BackupTopology.Twemproxy, violations);
    }

    /// <summary>Warns about allowed arguments that are probably mistakes.</summary>
    public static void Warn(TwemproxyServerPoolArgs pool, Violations violations)
    {
        var keepsData = pool.Server.Storage is not RedisStorage.Ephemeral && !pool.Server.Persistence.IsNone;
        RedisServerRules.WarnOfStorage(pool, violations);
        WarnOfRing(IRedisServer.PoolPrefix(pool.Name), pool, keepsData, violations);
    }

    public static void WarnOfRing(string prefix, TwemproxyRingArgs pool, bool keepsData, Violations violations)
    {
        if (pool.Timeout is null)
            violations.Add(ArgumentErrors.PoolWithoutTimeout, $"{prefix}Timeout");

        if (pool.EjectAfterFailures is not null && keepsData)
            violations.Add(ArgumentErrors.EjectionLosesWrites, $"{prefix}EjectAfterFailures");

        var hasOneShard = pool is TwemproxyServerPoolArgs { Shards: 1 };
        if (pool is { Hash: TwemproxyHash.Crc32, Distribution: TwemproxyDistribution.Ketama } && !hasOneShard)
            violations.Add(ArgumentErrors.PoorDistribution, $"{prefix}Hash");
    }

    private static void CheckWeights(
        string prefix, TwemproxyServerPoolArgs pool, Violations violations)
    {
        foreach (var (shard, weight) in pool.Weights.OrderBy(pair => pair.Key))
        {
            if (shard < 0 || shard >= pool.Shards)
            {
                violations.Add(
                    ArgumentErrors.InvalidValue, $"{prefix}Weights", $"There is no shard {shard}.",
                    remedy: $"Name shards from 0 to {pool.Shards - 1}.");
            }

            violations.RequireRange($"{prefix}Weights[{shard}]", weight, 1, TwemproxyDefaults.MaxWeight);
        }
    }

    public static void CheckRing(string prefix, TwemproxyRingArgs pool, Violations violations)
    {
        violations.RequireRange($"{prefix}Port", pool.Port, TwemproxyDefaults.MinPort, TwemproxyDefaults.MaxPort);
        if (pool.HashTag is { } tag && !IsHashTag(tag))
        {
            violations.AddMalformed(
                $"{prefix}HashTag", tag, "a hash tag",
                "Write the two characters that enclose the hashed part of a key, such as {}, or leave the tag out.");
        }

        if (pool.Timeout is { } timeout)
        {
            violations.RequireRange(
                $"{prefix}Timeout", timeout, TwemproxyDefaults.MinTimeout, TwemproxyDefaults.MaxTimeout,
                "With a timeout of 0, all requests fail, and clients don't wait longer than a minute.");
        }

        if (pool.EjectAfterFailures is not { } failures)
            return;
        violations.RequireRange($"{prefix}EjectAfterFailures", failures, 1, 1000);
        violations.RequireRange(
            $"{prefix}EjectFor", pool.EjectFor, TwemproxyDefaults.MinRetryTimeout,
            TwemproxyDefaults.MaxRetryTimeout);
    }
}
