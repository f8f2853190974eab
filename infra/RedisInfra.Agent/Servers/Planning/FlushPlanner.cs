using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

internal enum FlushPhase
{
    /// <summary>The server hasn't answered yet, so there is nothing to compare.</summary>
    Starting,

    /// <summary>All flushes up to the last INFO were noticed.</summary>
    Watching,

    /// <summary>INFO has a sign of a flush that hasn't reached the AOF yet.</summary>
    Searching,
}

/// <summary>What the agent remembers between two looks at its server.</summary>
/// <param name="Before">The last INFO whose flushes were all noticed.</param>
internal sealed record FlushState(FlushPhase Phase, InfoText Before)
{
    public static FlushState Initial { get; } = new(FlushPhase.Starting, InfoText.Parse(""));

    /// <summary>The searches of this phase that have found nothing.</summary>
    public int Searches { get; init; }

    /// <summary>The flushes that were found in the AOF before the server has counted them.</summary>
    public long Uncounted { get; init; }

    /// <summary>Until this time, the next FLUSHALL is the one that RedisInfra has announced.</summary>
    public DateTimeOffset? ExpectedUntil { get; init; }
}

/// <summary>One look at the server.</summary>
internal sealed record FlushObservation(InfoText Info, DateTimeOffset Time)
{
    /// <summary>The new flushes in the AOF; null if the agent has no links to it, or hasn't searched.</summary>
    public IReadOnlyList<AofFlush>? Found { get; init; }

    /// <summary>The slots of the server's shard; null outside of a Redis Cluster.</summary>
    public string? Slots { get; init; }
}

/// <summary>Decides which flushes have happened, and which databases each of them has emptied. Pure.</summary>
internal static class FlushPlanner
{
    /// <summary>While its disk is slow, a server postpones writing to its AOF for 2 s.</summary>
    private const int MaxSearches = 5;

    private static readonly TimeSpan s_announcementLifetime = TimeSpan.FromSeconds(30);

    private static readonly string[] s_fieldExpiries =
        ["hexpire", "hpexpire", "hexpireat", "hpexpireat", "hsetex", "hgetex"];

    /// <summary>The fields of INFO of which at least one changes when the AOF gets other parts.</summary>
    private static readonly string[] s_aofIdentity =
        ["run_id", "master_replid", "aof_enabled", "aof_rewrites", "aof_base_size"];

    public static FlushState Expect(FlushState state, DateTimeOffset now) =>
        state with { ExpectedUntil = now + s_announcementLifetime };

    /// <summary>Whether INFO has a sign of a flush. Only then is the AOF worth reading.</summary>
    public static bool NeedsSearch(FlushState state, InfoText now) => state.Phase != FlushPhase.Starting
        && (CountFlushes(state.Before, now) > 0 || MayFlushInBackground(state.Before, now));

    /// <returns>The next state, and the flushes that have deleted keys, in their order.</returns>
    public static (FlushState State, List<NotedFlush> Noted) Next(FlushState state, FlushObservation observed)
    {
        var watching = state with { Phase = FlushPhase.Watching, Before = observed.Info, Searches = 0 };
        if (!NeedsSearch(state, observed.Info))
            return (watching, []);

        var found = observed.Found ?? [];
        var counted = CountFlushes(state.Before, observed.Info);
        var mayLearnMore = observed.Found is not null || counted == 0;
        if (found.Count == 0 && mayLearnMore && state.Searches < MaxSearches)
            return (state with { Phase = FlushPhase.Searching, Searches = state.Searches + 1 }, []);

        var unexplained = counted - state.Uncounted - found.Count;
        watching = watching with { Uncounted = Math.Max(0, -unexplained) };
        var isExpected = observed.Time <= state.ExpectedUntil;
        if (found.Count > 0)
        {
            var own = isExpected ? found.FirstOrDefault(flush => flush.Database is null) : null;
            var next = own is null ? watching : watching with { ExpectedUntil = null };
            return (next, NoteFound(state.Before, observed, own));
        }

        if (unexplained <= 0)
            return (watching, []);
        return (watching with { ExpectedUntil = null }, isExpected ? [] : NoteOnlyCounted(state.Before, observed));
    }

    /// <summary>Whether the next part of the AOF will continue the current ones, unlike after a full sync.</summary>
    public static bool HasContinuousAof(InfoText info) =>
        info.Number("aof_enabled") == 1 && !info.IsLoading && info.Text("master_link_status") != "down";

    /// <summary>The bytes by which the last part of the AOF has grown; null if only the files can tell.</summary>
    public static long? AppendedBytes(InfoText before, InfoText now)
    {
        var hasSameParts = IsSettled(before) && IsSettled(now)
            && s_aofIdentity.All(field => before.Text(field) == now.Text(field));
        var appended = now.Number("aof_current_size") - before.Number("aof_current_size");
        return hasSameParts && appended >= 0 ? appended : null;

        static bool IsSettled(InfoText info) =>
            !info.IsLoading && info.Number("aof_rewrite_in_progress") + info.Number("aof_rewrite_scheduled") == 0;
    }

    /// <summary>Compares two answers to INFO. A restart or CONFIG RESETSTAT resets the counters.</summary>
    private static long CountFlushes(InfoText before, InfoText now)
    {
        var isSameCount = now.Text("run_id") == before.Text("run_id") && Count(now) >= Count(before);
        return Count(now) - (isSameCount ? Count(before) : 0);

        static long Count(InfoText info) => info.SuccessfulCalls("flushall") + info.SuccessfulCalls("flushdb");
    }

    /// <summary>
    /// Whether the server has passed as many objects to its background thread as a flush would. Redis 7.4 and later
    /// count a flush only when that thread has freed all keys, and never if the client has disconnected by then.
    /// </summary>
    private static bool MayFlushInBackground(InfoText before, InfoText now)
    {
        var smallestDatabase = before.Databases.Select(before.KeyCountOf).DefaultIfEmpty().Min();
        return Passed(now) - Passed(before) > smallestDatabase / 2;

        static long Passed(InfoText info) => info.Number("lazyfree_pending_objects") + info.Number("lazyfreed_objects");
    }

    /// <param name="own">The flush that RedisInfra has announced; null for none.</param>
    private static List<NotedFlush> NoteFound(InfoText before, FlushObservation observed, AofFlush? own)
    {
        List<NotedFlush> noted = [];
        var filled = before.Databases.ToDictionary(database => database, before.KeyCountOf);
        var hasSameDataAsLastNote = false;
        foreach (var flush in observed.Found!)
        {
            // INFO doesn't know the keys of the last second, so their commands stand in for them.
            foreach (var (database, writes) in flush.Writes)
                filled.TryAdd(database, writes);
            hasSameDataAsLastNote &= flush.Writes.Count == 0;

            var emptied = filled.Where(entry => entry.Key == (flush.Database ?? entry.Key)).ToDictionary();
            filled = filled.Except(emptied).ToDictionary();
            if (emptied.Count == 0 || ReferenceEquals(flush, own))
                continue;

            // A loop over the databases needs only one AOF.
            if (hasSameDataAsLastNote)
                noted[^1] = noted[^1] with { Keys = noted[^1].Keys.Concat(emptied).ToDictionary() };
            else
                noted.Add(Describe(before, observed, emptied, flush.Start, order: noted.Count));
            hasSameDataAsLastNote = true;
        }

        return noted;
    }

    /// <summary>Without the AOF, only the numbers of keys tell which databases were emptied.</summary>
    private static List<NotedFlush> NoteOnlyCounted(InfoText before, FlushObservation observed)
    {
        var hasFlushedAll = observed.Info.SuccessfulCalls("flushall") > before.SuccessfulCalls("flushall");
        var emptied = before.Databases
            .Where(database => hasFlushedAll || observed.Info.KeyCountOf(database) <= before.KeyCountOf(database) / 2)
            .ToDictionary(database => database, before.KeyCountOf);
        if (emptied.Count == 0)
            return [];

        var whyNot = before.Number("aof_enabled") == 1 ? "the agent couldn't link the AOF" : "the server has no AOF";
        return [Describe(before, observed, emptied, aofBytes: 0, order: 0) with { WhyNotKept = whyNot }];
    }

    /// <param name="order">The number of flushes before it that have come with the same look.</param>
    private static NotedFlush Describe(
        InfoText before, FlushObservation observed, Dictionary<int, long> emptied, long aofBytes, int order)
    {
        var data = new BackupFile("", aofBytes, "", before.KeyCount)
        {
            IsKeyCountEstimated = true,
            Slots = observed.Slots,
            Server = ServerVersion.FullTextOf(before),
            UsedMemory = before.Number("used_memory"),
            DataMemory = before.DataMemory,
            MaxMemory = before.Number("maxmemory"),
        };
        var hasFieldExpiry = before.ExpiringHashCount > 0 || s_fieldExpiries.Any(name => before.Calls(name) > 0);
        return new(observed.Time.AddMilliseconds(order), emptied, data)
        {
            ReplicationId = before.Text("master_replid"),
            MayReplayWrongly = hasFieldExpiry && before.Text("valkey_version") == "",
        };
    }
}
