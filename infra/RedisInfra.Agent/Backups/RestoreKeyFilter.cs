using System.Text;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Agent.Backups;

/// <summary>Says which master gets a key of one file, and counts the keys in the scope that no master gets.</summary>
internal sealed class RestoreKeyFilter(RestoreScope scope, RestoreFiles files, int index, RestoreTarget target)
{
    private static readonly byte[] s_unfinished = Encoding.ASCII.GetBytes(KeyRebuilder.Unfinished);
    private static readonly byte[] s_progress = Encoding.ASCII.GetBytes(RestoreProgress.KeyPrefix);

    private readonly KeyRouter _routeInBackup = KeyRouters.Create(files.All[index], files.Backup?.Manifest!.Ring);
    private readonly long _now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The counts of this file for each master.</summary>
    public IReadOnlyList<KeyCounts> Counts { get; } = [.. target.Masters.Select(_ => new KeyCounts())];

    /// <returns>The index of the master; null if the key is left out.</returns>
    public int? MasterOf(SnapshotKey key)
    {
        // A backup may have the keys that an abandoned restore has left behind.
        if (key.Name.Span.StartsWith(s_unfinished) || key.Name.Span.StartsWith(s_progress))
            return null;

        var master = target.Route(key.Name.Span);
        if (master == Counts.Count || !scope.HasDatabase(key.Database))
            return null;

        if (_routeInBackup(key.Name.Span) < 0)
            Counts[master].Misplaced++;
        else if (key.Expiry != SnapshotKey.NoExpiry && key.Expiry <= _now)
            Counts[master].Expired++;
        else
            return master;
        return null;
    }
}
