using RedisInfra.Model.Backups;

namespace RedisInfra.Model.Tests.Backups;

/// <summary>
/// A folder of backups, and the steps of the agent's Jobs on it. Beside each backup, it remembers the truth, which the
/// code under test never sees: who took the backup, and in which order.
/// </summary>
internal sealed class SimulatedTarget
{
    private readonly List<Entry> _entries = [];
    private int _taken;

    /// <summary>How many backups fit.</summary>
    public int Capacity { get; set; } = int.MaxValue;

    /// <summary>The backups that exist, in the order in which they were really taken.</summary>
    public IReadOnlyList<Entry> Entries => _entries;

    /// <summary>The folder as a Job with this key reads it.</summary>
    public List<StoredBackup> List(string? key) => _entries.ConvertAll(entry => entry.ReadWith(key));

    /// <summary>Runs a backup Job.</summary>
    /// <param name="settings">The deployment.</param>
    /// <param name="time">What the Job's clock says.</param>
    /// <param name="keys">The keys of each shard.</param>
    /// <param name="steps">The number of writes and deletions after which the Job is killed.</param>
    public void BackUp(BackupSettings settings, DateTimeOffset time, long[] keys, int steps)
    {
        BackupFile[] files =
        [
            .. keys.Select((count, shard) => new BackupFile($"{shard}.rdb", 1, "", count)
            {
                Shard = $"shard-{shard}",
                PersistentKeys = new Dictionary<int, long> { [0] = count },
            }),
        ];
        var taken = new BackupManifest(1, time, settings.Deployment, settings.Topology, "", true, files)
        {
            ClusterIdentity = settings.ClusterIdentity,
            KeyFingerprint = settings.KeyFingerprint,
        };
        var plan = Read(settings).Append(taken, []);
        _ = Steps(settings, plan).Take(steps).ToList();
    }

    public BackupHistory Read(BackupSettings settings) => new(settings, List(settings.KeyFingerprint));

    public Entry Find(string id) => _entries.Single(entry => entry.Backup.Id == id);

    public void Release(StoredBackup held)
    {
        var hold = held.Hold ?? new(Sequence: 0, "", "");
        Record(held with { Hold = hold with { Released = DateTimeOffset.UnixEpoch } });
    }

    /// <summary>Does one step for each element, in the order of BackupRun and RetentionRun.</summary>
    private IEnumerable<bool> Steps(BackupSettings settings, BackupPlan plan)
    {
        if (plan.Held is { } held)
            yield return Record(held);
        if (_entries.Count >= Capacity)
        {
            foreach (var step in DeleteExpired(settings, plan.Manifest.Time))
                yield return step;
        }

        if (_entries.Count >= Capacity)
            yield break;
        var id = StoredBackup.NewId(plan.Manifest.Time, new Guid(++_taken << 8, 0, 0, new byte[8]));
        _entries.Add(new(settings, new(id, plan.Manifest)));
        yield return true;
        foreach (var step in DeleteExpired(settings, plan.Manifest.Time))
            yield return step;
    }

    private IEnumerable<bool> DeleteExpired(BackupSettings settings, DateTimeOffset now)
    {
        var history = Read(settings);
        foreach (var late in history.FindLateHolds())
            yield return Record(late);
        foreach (var id in history.FindExpired(now))
            yield return _entries.Remove(Find(id));
    }

    private bool Record(StoredBackup held)
    {
        var entry = Find(held.Id);
        entry.Backup = entry.Backup with { Hold = held.Hold };
        return true;
    }

    internal sealed class Entry(BackupSettings owner, StoredBackup backup)
    {
        public BackupSettings Owner => owner;

        public StoredBackup Backup { get; set; } = backup;

        public bool IsManifestUnreadable { get; set; }

        public bool IsFolderUnreadable { get; set; }

        public bool IsReadable => !IsManifestUnreadable && !IsFolderUnreadable;

        public bool IsGood => IsReadable && Backup.Test?.HasPassed != false;

        public StoredBackup ReadWith(string? key)
        {
            var unreadable = new StoredBackup(Backup.Id, Manifest: null) { IsUnreadable = true };
            if (IsFolderUnreadable)
                return unreadable with { IsHoldUnreadable = true };
            if (key != owner.KeyFingerprint)
            {
                return unreadable with
                {
                    SignatureFault = SignatureFault.Wrong,
                    IsHoldUnreadable = Backup.Hold is not null,
                };
            }

            return IsManifestUnreadable ? unreadable with { Hold = Backup.Hold, Test = Backup.Test } : Backup;
        }
    }
}
