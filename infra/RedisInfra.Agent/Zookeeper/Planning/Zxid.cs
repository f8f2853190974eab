namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>The id of a transaction: its leader's epoch in the upper half, and a counter in the lower half.</summary>
internal static class Zxid
{
    private const int CounterBits = 32;

    public static long EpochOf(long zxid) => zxid >> CounterBits;

    /// <summary>Whether no transaction is known to lie between the two. Each leader begins to count at 1.</summary>
    public static bool Follows(long next, long previous) =>
        next == previous + 1 || (EpochOf(next) > EpochOf(previous) && (uint)next == 1);
}
