using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Cluster.Observation;

/// <summary>
/// Estimates the memory of a master's slots from the keys that were measured so far. A sample can miss large keys, but
/// the server knows the sum of all keys. So the sample is only good enough when its estimate matches that sum.
/// </summary>
/// <remarks>
/// The sample is stratified: a slot with unusually many keys has a hash tag, and so keys of its own kind. All other
/// slots share one mean.
/// </remarks>
public sealed class SizeSample
{
    /// <summary>The size from which a key counts as big: moving it takes about 20 ms.</summary>
    public const long BigBytes = 1024 * 1024;

    /// <summary>The estimate may miss the server's sum by the data divided by this number.</summary>
    private const int ToleranceParts = 50;

    /// <summary>The standard error may be the data divided by this number: far below what causes a move.</summary>
    private const double ErrorParts = 400;

    /// <summary>Unexplained memory is reported from the data divided by this number on.</summary>
    private const int UnlocatedParts = 10;

    /// <summary>used_memory_dataset of a server without keys: 250 to 900 KiB, mostly latency histograms.</summary>
    private const long IdleBytes = 512 * 1024;

    /// <summary>How far <see cref="EntryBytes"/> may be off for each key, and for each key with an expiry.</summary>
    private const int EntryErrorBytes = 3, ExpiryErrorBytes = 10;

    /// <summary>MEMORY USAGE leaves out up to a quarter of a collection: the allocator's rounding.</summary>
    private const double MaxRounding = 0.25;

    /// <summary>A slot is crowded if it has this many times the mean number of keys, and some more.</summary>
    private const int CrowdedFactor = 4, CrowdedMargin = 64;

    private readonly Dictionary<int, Tally> _slots = [];
    private readonly Stratum _ordinary = new();
    private readonly long _serverBytes;
    private readonly long _tolerance;
    private bool _hasSeenAll;

    /// <param name="counts">The number of keys in each slot that the master owns.</param>
    /// <param name="info">The master's reply to INFO.</param>
    /// <param name="version">The master's version.</param>
    public SizeSample(IReadOnlyList<(int Slot, long Keys)> counts, InfoText info, ServerVersion version)
    {
        Keys = counts.Sum(count => count.Keys);
        var crowdedFrom = (CrowdedFactor * Keys / Math.Max(1, counts.Count)) + CrowdedMargin;
        foreach (var (slot, keys) in counts.Where(count => count.Keys > 0))
            _slots[slot] = new Tally(keys, keys >= crowdedFrom ? new Stratum() : _ordinary);

        _serverBytes = info.Number("used_memory_dataset") - IdleBytes + (EntryBytes(version) * Keys);
        _tolerance = IdleBytes + (_serverBytes / ToleranceParts) + (EntryErrorBytes * Keys)
            + (ExpiryErrorBytes * info.ExpiringKeyCount);
    }

    /// <summary>The number of the master's keys.</summary>
    public long Keys { get; }

    /// <summary>The slots with unusually many keys, in ascending order.</summary>
    public IEnumerable<int> CrowdedSlots => _slots.Keys.Where(slot => _slots[slot].Stratum != _ordinary).Order();

    /// <summary>The other slots that have keys, in ascending order.</summary>
    public IEnumerable<int> OrdinarySlots => _slots.Keys.Where(slot => _slots[slot].Stratum == _ordinary).Order();

    /// <summary>The memory that the server reports beyond the estimate; negative if the estimate is too high.</summary>
    public long UnexplainedBytes => _serverBytes - (long)_slots.Values.Sum(slot => slot.Estimate);

    /// <summary>Whether every key was measured.</summary>
    public bool IsComplete => _hasSeenAll || _slots.Values.All(slot => slot.Unmeasured == 0);

    /// <summary>Whether the estimate matches the server's sum, and not only by chance.</summary>
    public bool IsPrecise =>
        Math.Abs(UnexplainedBytes) <= _tolerance && StandardError() <= Math.Abs(_serverBytes) / ErrorParts;

    /// <summary>The <see cref="UnexplainedBytes"/> if so many may be in keys that weren't measured; else 0.</summary>
    public long UnlocatedBytes =>
        !IsComplete && UnexplainedBytes > Math.Max(_tolerance, _serverBytes / UnlocatedParts) ? UnexplainedBytes : 0;

    /// <summary>Adds a key, once. A key of a slot that the master doesn't own is ignored.</summary>
    /// <param name="slot">The key's slot.</param>
    /// <param name="bytes">Its MEMORY USAGE.</param>
    /// <param name="accuracy">How exact that number is.</param>
    public void Add(int slot, long bytes, SizeAccuracy accuracy = SizeAccuracy.Exact)
    {
        if (!_slots.TryGetValue(slot, out var tally))
            return;
        tally.Measured++;
        tally.Bytes += bytes;
        if (accuracy != SizeAccuracy.Exact)
            tally.CollectionBytes += bytes;
        if (accuracy == SizeAccuracy.Extrapolated)
            tally.ExtrapolatedBytes += bytes;
        // A big key would stand for far more keys than there are of its size.
        if (bytes < BigBytes)
            tally.Stratum.Add(bytes);
    }

    /// <summary>Records that a scan has ended. Keys that it hasn't found were deleted meanwhile.</summary>
    public void EndScan() => _hasSeenAll = true;

    /// <summary>
    /// The estimate for each slot that has keys. If it doesn't match the server's sum, the difference goes where it is
    /// most likely: to the keys that weren't measured, or else to collections.
    /// </summary>
    public Dictionary<int, SlotLoad> Estimate()
    {
        var bytes = _slots.ToDictionary(slot => slot.Key, slot => slot.Value.Estimate);
        var unexplained = UnexplainedBytes;
        if (IsComplete)
        {
            // The server's sum is only exact within the tolerance, and the measured keys may well be right.
            double left = unexplained - Math.Clamp(unexplained, -_tolerance, _tolerance);
            var rounding = MaxRounding * _slots.Values.Sum(slot => slot.CollectionBytes);
            left -= Spread(Math.Clamp(left, 0, rounding), slot => slot.CollectionBytes);
            Spread(left, slot => slot.ExtrapolatedBytes);
        }
        else if (Math.Abs(unexplained) > _tolerance)
        {
            Spread(unexplained, slot => slot.Unmeasured * Math.Max(1, slot.Stratum.Mean));
        }

        return _slots.ToDictionary(slot => slot.Key, slot => new SlotLoad(slot.Value.Keys, (long)bytes[slot.Key]));

        double Spread(double amount, Func<Tally, double> weightOf)
        {
            var weights = _slots.Values.Sum(weightOf);
            if (weights == 0)
                return 0;
            // A slot loses no more than the part that is uncertain.
            var factor = Math.Max(-1, amount / weights);
            foreach (var (slot, tally) in _slots)
                bytes[slot] = Math.Max(0, bytes[slot] + (factor * weightOf(tally)));
            return factor * weights;
        }
    }

    /// <summary>
    /// What MEMORY USAGE counts for each key, but used_memory_dataset doesn't; measured on Redis 7.0, 8.0 and 8.6, and
    /// on Valkey 9. If it is wrong for another version, more keys are measured than necessary.
    /// </summary>
    private static int EntryBytes(ServerVersion version) => (version.IsValkey, version.Major, version.Minor) switch
    {
        (true, > 8, _) or (true, 8, >= 1) => 15,
        (false, > 8, _) or (false, 8, >= 2) => 25,
        (_, 8, _) or (false, 7, >= 4) => 31,
        _ => 47,
    };

    private double StandardError() => Math.Sqrt(_slots.Values.GroupBy(slot => slot.Stratum)
        .Sum(slots => Math.Pow(slots.Sum(slot => slot.Unmeasured), 2) * slots.Key.VarianceOfMean));

    /// <summary>Keys whose sizes are estimated by one mean.</summary>
    private sealed class Stratum
    {
        private long _count;
        private double _sum;
        private double _squares;

        public double Mean => _count == 0 ? 0 : _sum / _count;

        public double VarianceOfMean => _count == 0 ? 0 : Math.Max(0, (_squares / _count) - (Mean * Mean)) / _count;

        public void Add(double bytes)
        {
            _count++;
            _sum += bytes;
            _squares += bytes * bytes;
        }
    }

    /// <summary>What was measured in one slot.</summary>
    private sealed class Tally(long keys, Stratum stratum)
    {
        public long Keys => keys;

        public Stratum Stratum => stratum;

        public long Measured { get; set; }

        public long Bytes { get; set; }

        public long CollectionBytes { get; set; }

        public long ExtrapolatedBytes { get; set; }

        public long Unmeasured => Math.Max(0, keys - Measured);

        public double Estimate => Bytes + (Unmeasured * stratum.Mean);
    }
}

/// <summary>How exact the MEMORY USAGE of a key is.</summary>
public enum SizeAccuracy
{
    /// <summary>A string, or a small collection.</summary>
    Exact,

    /// <summary>A collection of which every element was counted, but without the allocator's rounding.</summary>
    AllElements,

    /// <summary>A collection of which only the first elements may have been counted.</summary>
    Extrapolated,
}
