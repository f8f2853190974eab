using System.Security.Cryptography;
using System.Text;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// The files of a restore whose keys one master has. The record is a key in each database that the restore fills, and
/// it is written after the keys that it describes. So a failover, a restart or FLUSHDB can't lose those keys and keep
/// the record. A marker couldn't do this, because it survives FLUSHALL.
/// </summary>
/// <param name="Restore">The result of <see cref="Identify"/>.</param>
/// <param name="Databases">The databases that have a copy of this record.</param>
/// <param name="Files">The master's counts for each finished file, by the file's index.</param>
public sealed record RestoreProgress(
    string Restore, IReadOnlyList<int> Databases, IReadOnlyDictionary<int, KeyCounts> Files) : IDocument
{
    /// <summary>The first part of the names of these keys.</summary>
    public const string KeyPrefix = "redisinfra:restore-progress:";

    /// <summary>The TTL of a record, so that a restore that is given up leaves no key behind.</summary>
    public static TimeSpan Lifetime { get; } = TimeSpan.FromDays(7);

    /// <summary>The run_id of the master that has got the record.</summary>
    public string RunId { get; init; } = "";

    /// <summary>The evicted_keys of that master before it got the keys.</summary>
    public long EvictedKeys { get; init; }

    /// <summary>A digest of everything that decides which master gets which key.</summary>
    /// <param name="settings">The settings of the restore.</param>
    /// <param name="files">Its files.</param>
    /// <param name="masters">The masters that it fills.</param>
    public static string Identify(
        BackupSettings settings, IEnumerable<BackupFile> files, IEnumerable<ServerReading> masters)
    {
        string?[] parts =
        [
            settings.Restore!.Scope.Describe(), settings.Restore.Ring,
            .. files.Select(file => $"{file.Name} {file.Bytes} {file.Sha256}"),
            .. masters.Select(master => $"{master.Server.Shard} {master.Node?.Slots} {master.Fence?.Generation}"),
        ];
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', parts))));
    }

    /// <summary>The name of the record. In a Redis Cluster, it is in a slot of that master.</summary>
    public static string KeyOf(ServerReading master, int database) => Enumerable.Range(0, int.MaxValue)
        .Select(number => $"{KeyPrefix}{database}:{number}")
        .First(key => master.Node?.Slots.Contains(KeySlot.Compute(key)) != false);

    /// <summary>A master's record; null if it has none that can be trusted.</summary>
    /// <param name="restore">The result of <see cref="Identify"/>.</param>
    /// <param name="info">The master's INFO.</param>
    /// <param name="copies">The value of the record's key in each database.</param>
    public static RestoreProgress? Read(string restore, InfoText info, IReadOnlyDictionary<int, string> copies)
    {
        foreach (var text in copies.Values)
        {
            if (Document.Read<RestoreProgress>(text).Value is not { } record || record.Restore != restore)
                continue;

            var isInAllDatabases = record.Databases.All(database => copies.GetValueOrDefault(database) == text);
            var persistentKeys = info.PersistentKeyCount;
            var hasItsKeys = persistentKeys >= record.Files.Values.Sum(counts => counts.Persistent);
            // The count doesn't notice the eviction of keys with a TTL.
            var evictedEarlier = info.Text("run_id") == record.RunId ? record.EvictedKeys : 0;
            var hasEvicted = info.Number("evicted_keys") != evictedEarlier;
            return isInAllDatabases && hasItsKeys && !hasEvicted ? record : null;
        }

        return null;
    }

    /// <summary>Gives each master a record with only the files that all masters have finished.</summary>
    /// <param name="restore">The result of <see cref="Identify"/>.</param>
    /// <param name="found">The result of <see cref="Read"/> for each master.</param>
    public static RestoreProgress[] Agree(string restore, IReadOnlyList<RestoreProgress?> found)
    {
        var empty = new RestoreProgress(restore, [], new Dictionary<int, KeyCounts>());
        var records = found.Select(record => record ?? empty).ToList();
        return [.. records.Select(record => record with { Files = record.Files.Where(IsEverywhere).ToDictionary() })];

        bool IsEverywhere(KeyValuePair<int, KeyCounts> file) => records.All(other => other.Files.ContainsKey(file.Key));
    }

    /// <summary>The record for the master that has this INFO now.</summary>
    public RestoreProgress For(InfoText info) =>
        this with { RunId = info.Text("run_id"), EvictedKeys = info.Number("evicted_keys") };

    /// <summary>The record with one more finished file.</summary>
    public RestoreProgress With(int file, KeyCounts counts) =>
        this with { Files = new Dictionary<int, KeyCounts>(Files) { [file] = counts } };
}
