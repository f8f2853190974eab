using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Contract.Backups;

/// <summary>The keys that a shard has before a restore.</summary>
/// <param name="Name">The declared name of the shard.</param>
/// <param name="Databases">The databases that have keys.</param>
/// <param name="PersistentKeys">As <see cref="BackupFile.PersistentKeys"/>.</param>
public sealed record ShardKeys(string Name, IReadOnlyList<int> Databases, IReadOnlyDictionary<int, long> PersistentKeys)
{
    /// <summary>Reads the INFO of the shard's master.</summary>
    public static ShardKeys From(string name, InfoText info) => new(name, [.. info.Databases], info.PersistentKeys);

    /// <summary>Finds the shards of pods. A shard whose master hasn't answered is left out: it isn't empty.</summary>
    public static IReadOnlyList<ShardKeys> From(BackupSettings settings, IEnumerable<(string Pod, InfoText Info)> pods)
    {
        var masters = pods.Where(pod => pod.Info.Text("role") == "master" && !pod.Info.IsLoading).ToList();
        List<ShardKeys> found = [];
        foreach (var shard in settings.Servers.GroupBy(server => server.Shard))
        {
            var own = masters.Where(master => shard.Any(server => IsIn(server, master.Pod))).Select(pod => pod.Info);
            if (own.MaxBy(info => info.KeyCount) is { } info)
                found.Add(From(shard.Key, info));
        }

        return found;

        // A single server has the name of its Service.
        bool IsIn(BackupServer server, string pod) =>
            settings.Servers.Count == 1 || server.Host.StartsWith($"{pod}.", StringComparison.Ordinal);
    }

    /// <summary>The refusal of a restore into servers with keys. A kept PVC may have brought the keys.</summary>
    /// <param name="where">The restore or its deployment.</param>
    /// <param name="keys">Who has how many keys, as a clause.</param>
    public static Diagnostic Refusal(string where, string keys) =>
        SharedErrors.ServersHaveKeys.At(where, $"The servers aren't empty: {keys}.");
}
