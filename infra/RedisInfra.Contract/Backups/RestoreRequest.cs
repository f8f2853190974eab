using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.Files;

namespace RedisInfra.Contract.Backups;

/// <summary>What should be restored, and how much memory and how many databases the deployment has for it.</summary>
public sealed record RestoreRequest
{
    /// <summary>The word for the newest backup.</summary>
    public const string Latest = "latest";

    private static readonly string[] s_encodings = ["listpack", "ziplist", "intset", "list-compress-depth"];

    /// <summary>
    /// The id of a backup, or <see cref="Latest"/>; null if <see cref="Files"/> are restored instead.
    /// </summary>
    public string? Backup { get; init; }

    /// <summary>The paths of plain RDB files in the folder; empty for a <see cref="Backup"/>.</summary>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <summary>The AOFs up to a flush, each named "POD/FLUSH-ID"; empty for other restores.</summary>
    public IReadOnlyList<BackupFile> Flushed { get; init; } = [];

    /// <summary>The <see cref="BackupTransfer.Digest"/> of the token that must come before those AOFs.</summary>
    public string TokenDigest { get; init; } = "";

    /// <summary>The shards and databases to fill.</summary>
    public RestoreScope Scope { get; init; } = new();

    /// <summary>As <see cref="RestorePlan.Run"/>.</summary>
    public string Run { get; init; } = "";

    /// <summary>The bytes that each shard may use (maxmemory); 0 for no limit.</summary>
    public long MaxMemory { get; init; }

    /// <summary>The memory limit of each server's container in bytes; 0 for no limit.</summary>
    public long MemoryLimit { get; init; }

    /// <summary>Whether the servers write an AOF.</summary>
    public bool HasAof { get; init; }

    /// <summary>The part of <see cref="MaxMemory"/> that the replication backlog takes; 0 without replicas.</summary>
    public long Backlog { get; init; }

    /// <summary>The servers' maxmemory-policy.</summary>
    public string Policy { get; init; } = "noeviction";

    /// <summary>The servers' limits and declared directives, as lines of redis.conf.</summary>
    public string Config { get; init; } = "";

    /// <summary>The argument AllowDataLoss, with which a cache may evict the keys that don't fit.</summary>
    public string AllowDataLoss { get; init; } = "";

    /// <summary>
    /// Whether the servers save snapshots. The restore's user may not read that, because settings include passwords.
    /// </summary>
    public bool HasSaveRules { get; init; }

    /// <summary>The number of databases that clients can select.</summary>
    public int Databases { get; init; } = 1;

    /// <summary>The declared ring of a pool, as in <see cref="BackupManifest.Ring"/>; null for others.</summary>
    public string? Ring { get; init; }

    /// <summary>Identifies the restore. A change of any other setting doesn't run the restore again.</summary>
    /// <param name="place">The folder of the backups in messages.</param>
    public string Describe(string place) =>
        $"{Backup ?? string.Join(", ", Files.Order(StringComparer.Ordinal))} in {place}";

    /// <summary>The directives in <see cref="Config"/> that decide how values are stored in memory.</summary>
    public IEnumerable<KeyValuePair<string, string>> Encodings() =>
        ConfigText.Settings(Config).Where(directive => s_encodings.Any(directive.Key.Contains));
}
