namespace RedisInfra.Admin.Migration;

/// <summary>Counts consecutive failures.</summary>
internal sealed class FailureCount
{
    private int _count;

    /// <summary>Their number.</summary>
    public int Value => Volatile.Read(ref _count);

    /// <summary>Adds a failure and returns their number.</summary>
    public int Add() => Interlocked.Increment(ref _count);

    /// <summary>Resets the number after a success.</summary>
    public void Clear() => Interlocked.Exchange(ref _count, 0);
}
