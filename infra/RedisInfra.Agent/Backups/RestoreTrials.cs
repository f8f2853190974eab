using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// Collects the keys that a master is most likely to refuse, and tries them without adding them: a key of each type
/// that can't be rebuilt, and the largest keys.
/// </summary>
internal sealed class RestoreTrials(BackupSettings settings, RestoreTarget target, int master)
{
    private readonly Dictionary<string, SnapshotKey> _smallestByType = [];
    private readonly HashSet<string> _impossibleTypes = [];
    private readonly List<LargeKey> _large = [];
    private (SnapshotKey? Key, long Bytes) _longestString = (null, LargeKeyRules.LowestLimit);
    private (SnapshotKey? Key, long Bytes) _longestPayload = (null, LargeKeyRules.LowestLimit);
    private (SnapshotKey? Key, long Bytes) _largestSurge;

    private KeyWriter Writer => target.Masters[master].Writer;

    /// <summary>Notes a key that the master will get.</summary>
    public void Add(SnapshotKey key)
    {
        var value = key.Value;
        var transfer = Writer.TransferOf(value);
        if (transfer == KeyTransfer.Impossible)
        {
            _impossibleTypes.Add(value.Type);
            return;
        }

        var bytes = transfer == KeyTransfer.Rebuilt ? value.LongestString : value.PayloadBytes;
        if (bytes > _longestString.Bytes)
            _longestString = (key, bytes);
        if (transfer != KeyTransfer.Rebuilt && bytes > _longestPayload.Bytes)
            _longestPayload = (key, bytes);
        if (transfer != KeyTransfer.Rebuilt && RestoreRoom.SurgeOf(bytes, value.Memory) > _largestSurge.Bytes)
            _largestSurge = (key, RestoreRoom.SurgeOf(bytes, value.Memory));
        if (transfer == KeyTransfer.Large)
            _large.Add(Describe(key, bytes));

        if (KeyRebuilder.Knows(value.Type))
            return;
        if (!_smallestByType.TryGetValue(value.Type, out var smallest) || value.Memory < smallest.Value.Memory)
            _smallestByType[value.Type] = key;
    }

    /// <summary>Why the master could evict its keys while it gets a payload; null if it couldn't.</summary>
    /// <param name="bytes">The memory of all keys that the master lacks.</param>
    public Diagnostic? CheckSurge(RestoreRoom room, ServerReading reading, long bytes) =>
        _largestSurge.Key is { } key ? room.CheckSurge(reading, bytes, Describe(key, key.Value.PayloadBytes)) : null;

    /// <param name="hasRoom">Whether maxmemory has room for the keys. If not, a large key could evict others.</param>
    /// <returns>Why the master can't get its keys.</returns>
    public async Task<List<Diagnostic>> RunAsync(RestoreRoom room, ServerReading reading, bool hasRoom)
    {
        List<Diagnostic> faults = [.. _impossibleTypes.Select(Unreadable)];
        var largestFirst = _large.OrderByDescending(key => key.Bytes);
        if (LargeKeyRules.CheckPeak(reading, settings.Restore!, largestFirst) is { } peak)
            faults.Add(peak);
        if (_longestString is ({ } longest, var bytes) && !await Writer.AllowsStringAsync(longest, bytes, default))
            faults.Add(LargeKeyRules.Exceeds(reading, Describe(longest, bytes), LargeKeyRules.StringLimit));

        var maySendLargeKeys = hasRoom && faults is [];
        var keys = _smallestByType.Values.Append(_longestPayload.Key).OfType<SnapshotKey>().Distinct();
        foreach (var key in keys.OrderBy(key => key.Value.Bytes))
        {
            var isLarge = Math.Max(key.Value.PayloadBytes, key.Value.Memory) > LargeKeyRules.LowestLimit;
            if ((isLarge && !maySendLargeKeys) || !room.MayTry(reading, key.Value.PayloadBytes))
                continue;
            try
            {
                var reply = await Writer.TryAsync(key, default);
                if (reply.ErrorCode == "ERR")
                    faults.Add(Unreadable(key.Value.Type));
                else if (reply.ErrorCode == "OOM" && isLarge)
                    faults.Add(LargeKeyRules.ExceedsMaxMemory(reading, Describe(key, key.Value.PayloadBytes)));
            }
            catch (RedisConnectionException closed)
                when (closed.Failure == ConnectionFailure.Closed && key.Value.PayloadBytes > LargeKeyRules.LowestLimit)
            {
                var large = Describe(_longestPayload.Key!, _longestPayload.Bytes);
                return [.. faults, LargeKeyRules.Exceeds(reading, large, LargeKeyRules.CommandLimit)];
            }
        }

        return faults;
    }

    private static LargeKey Describe(SnapshotKey key, long bytes) =>
        new(KeyText.Format(key.Name.Span), key.Value.Type, bytes, key.Value.Memory);

    private Diagnostic Unreadable(string type) => SharedErrors.KeysDoNotFit.At(
        settings.Deployment, $"The files have keys of type {type}, which the servers can't read.",
        remedy: "Restore into servers with the version and the modules of the old ones.");
}
