namespace RedisInfra.Components;

/// <summary>
/// The data that a server writes to its storage: <see cref="None"/>, <see cref="Rdb"/>, <see cref="Aof"/> or
/// <see cref="Both"/>. A server that stops normally writes everything; each option says what a crash can lose. Source:
/// redis.io, "Redis persistence".
/// </summary>
public sealed class RedisPersistence
{
    /// <summary>The defaults of Redis: after 1 h with 1 change, 5 min with 100, 1 min with 10,000.</summary>
    private static readonly IReadOnlyList<RedisSnapshotRule> s_usualRules =
    [
        new(TimeSpan.FromHours(1), 1), new(TimeSpan.FromMinutes(5), 100), new(TimeSpan.FromMinutes(1), 10_000),
    ];

    private readonly bool? _snapshots;

    /// <summary>Nothing is written: every restart loses all data.</summary>
    public static RedisPersistence None => new() { AppendOnly = RedisAofSync.Off, Snapshots = false };

    /// <summary>Whether an append-only file is written, and when it reaches the disk.</summary>
    /// <value><see cref="RedisAofSync.EverySecond"/> unless set.</value>
    public RedisAofSync AppendOnly { get; init; } = RedisAofSync.EverySecond;

    /// <summary>Whether snapshots are saved.</summary>
    /// <value>False unless set, but true without an append-only file or with <see cref="SnapshotRules"/>.</value>
    public bool Snapshots
    {
        get => _snapshots ?? (AppendOnly == RedisAofSync.Off || SnapshotRules.Count > 0);
        init => _snapshots = value;
    }

    /// <summary>The rules for snapshots. A snapshot is saved as soon as one rule applies.</summary>
    /// <value>At most 16; after 1 h with 1 change, 5 min with 100, 1 min with 10,000 unless set.</value>
    public List<RedisSnapshotRule> SnapshotRules { get; init; } = [];

    internal IReadOnlyList<RedisSnapshotRule> RulesOrDefaults => SnapshotRules is [] ? s_usualRules : SnapshotRules;

    /// <summary>Only snapshots. A crash of Redis or of the machine loses all writes since the last snapshot.</summary>
    /// <param name="rules">The rules for snapshots; the defaults of Redis unless given.</param>
    public static RedisPersistence Rdb(params RedisSnapshotRule[] rules) => Both(RedisAofSync.Off, rules);

    /// <summary>
    /// Only an append-only file. A crash loses no acknowledged write with <see cref="RedisAofSync.Always"/>, and the
    /// writes of one or two seconds with <see cref="RedisAofSync.EverySecond"/>. With
    /// <see cref="RedisAofSync.BySystem"/>, a crash of Redis loses nothing, and a crash of the machine the writes of
    /// about 30 s.
    /// </summary>
    /// <param name="sync">When the file is written to disk.</param>
    public static RedisPersistence Aof(RedisAofSync sync = RedisAofSync.EverySecond) =>
        new() { AppendOnly = sync, Snapshots = false };

    /// <summary>
    /// An append-only file and snapshots. A crash loses the same as with <see cref="Aof"/>, because a server loads the
    /// append-only file when it starts. Each snapshot forks the server, which can slow the writers of a full server.
    /// </summary>
    /// <param name="sync">When the append-only file is written to disk.</param>
    /// <param name="rules">The rules for snapshots; the defaults of Redis unless given.</param>
    public static RedisPersistence Both(
        RedisAofSync sync = RedisAofSync.EverySecond, params RedisSnapshotRule[] rules) =>
        new() { AppendOnly = sync, Snapshots = true, SnapshotRules = [.. rules] };

    /// <summary>Whether nothing is persisted.</summary>
    internal bool IsNone => AppendOnly == RedisAofSync.Off && !Snapshots;
}

/// <summary>When the append-only file is written to disk (<c>appendonly</c>, <c>appendfsync</c>).</summary>
public enum RedisAofSync
{
    /// <summary>No append-only file.</summary>
    Off,

    /// <summary>
    /// Every second. A crash of the machine loses the writes of about one second, or of two when the disk is slow.
    /// </summary>
    EverySecond,

    /// <summary>Before each reply. A crash loses no acknowledged write, but every write waits for the disk.</summary>
    Always,

    /// <summary>
    /// When the operating system decides (<c>appendfsync no</c>). A crash of the machine loses the writes of about 30 s
    /// on Linux; a crash of Redis alone loses nothing.
    /// </summary>
    BySystem,
}

/// <summary>
/// A rule for snapshots (<c>save</c>): a snapshot is saved after this time if there were this many changes.
/// </summary>
/// <param name="After">The time since the last snapshot: whole seconds, 1 s to 7 days.</param>
/// <param name="Changes">The number of changes, 1 or more.</param>
public sealed record RedisSnapshotRule(TimeSpan After, int Changes);
