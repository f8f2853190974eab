using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Backups;

/// <summary>A FLUSHALL or FLUSHDB that an agent has noticed within the last day, and what it has kept.</summary>
/// <param name="Time">When the agent noticed it.</param>
/// <param name="Databases">The databases that it or a later flush has emptied; empty for all.</param>
/// <param name="Data">
/// The server's data a second before. Its size is the length of the AOF up to the flush, and it has no name.
/// </param>
public sealed record NotedFlush(DateTimeOffset Time, IReadOnlyList<int> Databases, BackupFile Data) : IDocument
{
    /// <summary>How long an agent keeps a flush.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    /// <summary>The names of the kept parts of the AOF, in the order in which they are loaded.</summary>
    public IReadOnlyList<string> Parts { get; init; } = [];

    /// <summary>Why the AOF isn't kept, as a clause; null if it is.</summary>
    public string? WhyNotKept { get; init; }

    /// <summary>The time of the last later flush; null for none. The AOF between the flushes isn't kept.</summary>
    public DateTimeOffset? RepeatedAt { get; init; }

    /// <summary>Whether the server is Redis, and has given hash fields a TTL. Redis may replay those wrongly.</summary>
    public bool MayReplayWrongly { get; init; }

    public bool IsKept() => WhyNotKept is null;

    /// <summary>Adds a later flush. The kept AOF also has what its databases held before the first flush.</summary>
    public NotedFlush FollowedBy(NotedFlush later)
    {
        var areAllEmptied = Databases.Count == 0 || later.Databases.Count == 0;
        var databases = areAllEmptied ? [] : Databases.Union(later.Databases).Order().ToList();
        return this with { Databases = databases, RepeatedAt = later.Time };
    }

    /// <summary>Such as "database 3 was flushed at 2027-01-03 12:00:00Z".</summary>
    public string Describe()
    {
        var databases = new RestoreScope { Databases = Databases }.Describe();
        var subject = Databases.Count switch
        {
            0 => "the server was",
            1 => $"{databases} was",
            _ => $"{databases} were",
        };
        var again = RepeatedAt is { } last ? $", and for the last time at {last.UtcDateTime:u}" : "";
        return $"{subject} flushed at {Time.UtcDateTime:u}{again}";
    }
}
