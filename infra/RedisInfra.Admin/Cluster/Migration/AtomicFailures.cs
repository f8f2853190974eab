namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// What went wrong with the atomic migrations of a run. In some versions of Valkey, they always fail or hang under
/// heavy writes to the moving slots.
/// </summary>
internal sealed class AtomicFailures
{
    private const int Limit = 4;
    private int _inARow;

    /// <summary>The state in which a migration made no progress; null if none has hung.</summary>
    public string? HungIn { get; set; }

    /// <summary>
    /// Why the run should fall back to windows of slots and MIGRATE; null if atomic migrations can continue.
    /// </summary>
    public string? ReasonToGiveUp
    {
        get
        {
            if (HungIn is { } state)
                return $"made no progress in the state {state}";
            return Volatile.Read(ref _inARow) >= Limit ? $"failed {Limit} times" : null;
        }
    }

    /// <summary>Adds a failure, and returns how many there were in a row.</summary>
    public int Add() => Interlocked.Increment(ref _inARow);

    /// <summary>Resets the number of consecutive failures after a success.</summary>
    public void Clear() => Interlocked.Exchange(ref _inARow, 0);
}
