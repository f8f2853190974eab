using RedisInfra.Model.Backups;
using RedisInfra.Model.Backups.Format;
using RedisInfra.Model.Backups.History;

namespace RedisInfra.Model.Tests.Backups.History;

/// <summary>
/// A folder of backups, and the steps of the agent's Jobs on it. Beside each backup, it remembers the truth, which the
/// code under test never sees: who took the backup, and in which order.
/// </summary>
internal sealed class SimulatedTarget
{
    private readonly List<Entry> _entries = [];
    private int _taken;

    /// <summary>How many backups fit. In a full folder, no hold can be written either.</summary>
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

    public void Release(StoredBackup held, string? key = null)
    {
        var hold = held.Hold ?? new(Sequence: 0, "", "");
        Record(held with { Hold = hold with { Released = DateTimeOffset.UnixEpoch } }, key);
    }

    /// <summary>Deletes the backups of an earlier key or another Kubernetes cluster, unless that is refused.</summary>
    public void DeleteLeft(BackupSettings settings, string origin) =>
        ForeignBackups.ChooseToDelete(List(settings.KeyFingerprint), settings, origin).ForEach(id => Delete(id));

    /// <summary>Does one step for each element, in the order of BackupRun and RetentionRun.</summary>
    private IEnumerable<bool> Steps(BackupSettings settings, BackupPlan plan)
    {
        if (_entries.Count >= Capacity)
        {
            foreach (var step in DeleteExpired(settings, plan.Manifest.Time))
                yield return step;
        }

        if (_entries.Count >= Capacity)
            yield break;
        foreach (var held in plan.Held)
            yield return Record(held, settings.KeyFingerprint);
        var id = StoredBackup.NewId(plan.Manifest.Time, new Guid(++_taken << 8, 0, 0, new byte[8]));
        _entries.Add(new(settings, new(id, plan.Manifest) { NamedFingerprint = settings.KeyFingerprint }));
        yield return true;
        foreach (var step in DeleteExpired(settings, plan.Manifest.Time))
            yield return step;
    }

    private IEnumerable<bool> DeleteExpired(BackupSettings settings, DateTimeOffset now)
    {
        var history = Read(settings);
        foreach (var id in history.FindExpired(now))
            yield return Delete(id);
        foreach (var late in history.FindLateHolds())
            yield return _entries.Count < Capacity && Record(late, settings.KeyFingerprint);
    }

    private bool Delete(string id) => !Find(id).IsUndeletable && _entries.Remove(Find(id));

    private bool Record(StoredBackup held, string? key)
    {
        var entry = Find(held.Id);
        (entry.Backup, entry.HoldKey) = (entry.Backup with { Hold = held.Hold }, key);
        return true;
    }

    internal sealed class Entry(BackupSettings owner, StoredBackup backup)
    {
        public BackupSettings Owner => owner;

        public StoredBackup Backup { get; set; } = backup;

        /// <summary>The key that has signed the hold.</summary>
        public string? HoldKey { get; set; }

        public bool IsUndeletable { get; set; }

        public bool IsManifestUnreadable { get; set; }

        public bool IsFolderUnreadable { get; set; }

        public bool IsReadable => !IsManifestUnreadable && !IsFolderUnreadable;

        public bool IsGood => IsReadable && Backup.Test?.HasPassed != false;

        public StoredBackup ReadWith(string? key)
        {
            var unreadable = new StoredBackup(Backup.Id, Manifest: null) { IsUnreadable = true };
            if (IsFolderUnreadable)
                return unreadable with { IsHoldUnreadable = true };

            var verified = Backup.Hold is null || HoldKey == key
                ? Backup
                : Backup with { Hold = null, IsHoldUnreadable = true, IsUnreadable = true };
            unreadable = unreadable with { Hold = verified.Hold, IsHoldUnreadable = verified.IsHoldUnreadable };
            if (key == owner.KeyFingerprint)
                return IsManifestUnreadable ? unreadable with { Test = Backup.Test } : verified;
            return IsManifestUnreadable ? unreadable : unreadable with
            {
                SignatureFault = SignatureFault.Wrong,
                NamedFingerprint = owner.KeyFingerprint,
                NamedDeployment = owner.Deployment,
                NeedsOtherKey = true,
                Unverified = Backup,
            };
        }
    }
}
