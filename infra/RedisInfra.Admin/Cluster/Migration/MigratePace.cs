namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>
/// Adapts the number of keys per MIGRATE so that the command blocks the source and the destination for about a given
/// time. Keys differ in size and servers in speed, so a fixed number would be slow or block clients for long. Pure.
/// </summary>
internal sealed class MigratePace(TimeSpan budget)
{
    /// <summary>The largest batch: its command stays small compared with the data.</summary>
    public const int MaxKeys = 4000;

    private const int FirstKeys = 32;
    private const double Smoothing = 0.2;
    private const double FirstSecondsPerKey = 20e-6;

    /// <summary>The least share of a measured time that counts as work, however long the network took.</summary>
    private const double MinWorkShare = 0.1;

    /// <summary>The expected time for a small key, and the expected throughput, on present hardware.</summary>
    private const double ExpectedSecondsPerKey = 10e-6;
    private const double ExpectedBytesPerSecond = 200e6;

    /// <summary>The least size of a batch, as a share of the keys that should fit into the budget.</summary>
    private const double MinShareOfExpected = 0.5;

    private double _secondsPerKey = FirstSecondsPerKey;
    private double _expectedSecondsPerKey = ExpectedSecondsPerKey;

    /// <summary>Number of keys for the next batch.</summary>
    public int Keys { get; private set; } = FirstKeys;

    /// <summary>The speed of moving keys during a batch.</summary>
    public double KeysPerSecond => 1 / _secondsPerKey;

    /// <summary>
    /// Sets the average size of the next keys. If a batch takes longer than keys of this size can need, it was waiting
    /// for a CPU or for the other server. Fewer keys wouldn't help, so the batch isn't reduced further.
    /// </summary>
    public void Expect(double bytesPerKey) =>
        _expectedSecondsPerKey = ExpectedSecondsPerKey + (bytesPerKey / ExpectedBytesPerSecond);

    /// <summary>Adapts the size after a batch.</summary>
    /// <param name="keys">Number of its keys.</param>
    /// <param name="elapsed">The time from sending to the last reply.</param>
    /// <param name="roundTrip">The time of a command that does nothing.</param>
    public void Took(int keys, TimeSpan elapsed, TimeSpan roundTrip)
    {
        if (keys <= 0)
            return;
        var took = Math.Max((elapsed - roundTrip).TotalSeconds, elapsed.TotalSeconds * MinWorkShare);
        // A small batch is mostly overhead, so it says little about the cost of a key.
        var weight = Smoothing * Math.Min(1, (double)keys / Keys);
        _secondsPerKey += weight * ((took / keys) - _secondsPerKey);
        _secondsPerKey = Math.Clamp(_secondsPerKey, 1e-7, 10);
        var seconds = budget.TotalSeconds;
        var minKeys = seconds * MinShareOfExpected / _expectedSecondsPerKey;
        var wanted = Math.Min(Math.Max(seconds / _secondsPerKey, minKeys), MaxKeys);
        // The batch grows to at most twice its size: one lucky measurement must not make the next batch long.
        Keys = (int)Math.Clamp(wanted, 1, Keys * 2.0);
    }

    /// <summary>Reduces the size after a batch that failed or took far too long.</summary>
    public void Halve() => Keys = Math.Max(1, Keys / 2);
}
