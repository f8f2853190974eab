using System.Globalization;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Backups;

/// <summary>A FLUSHALL or FLUSHDB that an agent has noticed within the last day, and what it has kept.</summary>
/// <param name="Time">When the agent noticed it. No two flushes of an agent have the same millisecond.</param>
/// <param name="Keys">
/// The estimated number of keys in each database that it has emptied. The kept AOF only stands for these databases.
/// </param>
/// <param name="Data">
/// The server's data a second before. Its size is the length of the AOF up to the flush, and it has no name.
/// </param>
public sealed record NotedFlush(DateTimeOffset Time, IReadOnlyDictionary<int, long> Keys, BackupFile Data) : IDocument
{
    /// <summary>How long an agent keeps a flush.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    /// <summary>The name for users and calls, such as "20270103T155843.120Z".</summary>
    public string Id => Time.UtcDateTime.ToString("yyyyMMdd'T'HHmmss.fff'Z'", CultureInfo.InvariantCulture);

    /// <summary>The server's replication id at that time, which all members of its shard share.</summary>
    public string ReplicationId { get; init; } = "";

    /// <summary>The names of the kept parts of the AOF, in the order in which they are loaded.</summary>
    public IReadOnlyList<string> Parts { get; init; } = [];

    /// <summary>Why the AOF isn't kept, as a clause; null if it is.</summary>
    public string? WhyNotKept { get; init; }

    /// <summary>The number of earlier AOFs that were given up for this flush, to bound the disk use.</summary>
    public int Displaced { get; init; }

    /// <summary>Whether the server is Redis, and has given hash fields a TTL. Redis may replay those wrongly.</summary>
    public bool MayReplayWrongly { get; init; }

    public bool IsKept() => WhyNotKept is null;

    /// <summary>Such as "database 3 was flushed at 2027-01-03 12:00:00Z".</summary>
    public string Describe()
    {
        var databases = new RestoreScope { Databases = [.. Keys.Keys] }.Describe();
        var subject = Keys.Count switch
        {
            0 => "the server was",
            1 => $"{databases} was",
            _ => $"{databases} were",
        };
        return $"{subject} flushed at {Time.UtcDateTime:u}";
    }
}
