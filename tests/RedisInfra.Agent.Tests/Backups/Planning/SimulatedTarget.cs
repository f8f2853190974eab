using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Agent.Tests.Backups.Planning;

/// <summary>
/// A folder of backups, and the steps of the agent's Jobs on it. Beside each backup, it remembers the truth, which the
/// code under test never sees: who took the backup, and in which order.
/// </summary>
internal sealed class SimulatedTarget
{
    private readonly List<Entry> _entries = [];
    private int _taken;

    internal enum ManifestState
    {
        Intact,

        /// <summary>The manifest or its whole folder can't be read.</summary>
        Unreadable,

        /// <summary>It is truncated, or is the manifest of another backup.</summary>
        Replaced,
        Deleted,
    }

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
        var taken = new BackupManifest(time, settings.Deployment, settings.Topology, "", true, files)
        {
            ClusterIdentity = settings.ClusterIdentity,
            KeyFingerprint = settings.KeyFingerprint,
        };
        var history = Read(settings);
        var isSampleLost = history.Predecessor is { } predecessor && Find(predecessor.Id).IsSampleLost;
        var plan = history.Append(taken, [], isSampleLost ? "sample.json is missing" : null);
        _ = Steps(settings, plan).Take(steps).ToList();
    }

    public BackupHistory Read(BackupSettings settings) => new(settings, List(settings.KeyFingerprint));

    public Entry Find(string id) => _entries.Single(entry => entry.Backup.Id == id);

    /// <summary>Runs a Job that releases a backup, and is killed after so many writes.</summary>
    public void Release(BackupSettings settings, string id, int steps = int.MaxValue)
    {
        var history = Read(settings);
        foreach (var (witness, release) in history.PlanRelease(history.ChooseToRelease(id)).Take(steps))
        {
            var entry = Find(witness);
            entry.Backup = entry.Backup with { Released = release.Backups };
            entry.ReleaseKey = settings.KeyFingerprint;
        }
    }

    public bool Delete(string id) => !Find(id).IsUndeletable && _entries.Remove(Find(id));

    /// <summary>Deletes the backups of an earlier key or another Kubernetes cluster, unless that is refused.</summary>
    public void DeleteLeft(BackupSettings settings, string origin) =>
        ForeignBackups.ChooseToDelete(List(settings.KeyFingerprint), settings, origin).ForEach(id => Delete(id));

    /// <summary>Does one step for each element, in the order of BackupRun and RetentionRun.</summary>
    private IEnumerable<bool> Steps(BackupSettings settings, BackupPlan plan)
    {
        if (_entries.Count >= Capacity)
        {
            foreach (var step in DeleteExpired(settings, plan.Manifest.Time, new("pending", plan.Manifest)))
                yield return step;
        }

        if (_entries.Count >= Capacity)
            yield break;
        var id = StoredBackup.NewId(plan.Manifest.Time, new Guid(++_taken << 8, 0, 0, new byte[8]));
        _entries.Add(new(settings, new(id, plan.Manifest) { NamedFingerprint = settings.KeyFingerprint }, _taken));
        yield return true;
        foreach (var step in DeleteExpired(settings, plan.Manifest.Time))
            yield return step;
    }

    private IEnumerable<bool> DeleteExpired(BackupSettings settings, DateTimeOffset now, StoredBackup? pending = null)
    {
        var history = new BackupHistory(settings, List(settings.KeyFingerprint)) { Pending = pending };
        foreach (var id in history.FindExpired(now))
            yield return Delete(id);
    }

    internal sealed class Entry(BackupSettings owner, StoredBackup backup, int number)
    {
        /// <summary>Its place in the order in which the backups were really taken.</summary>
        public int Number => number;

        public BackupSettings Owner => owner;

        public StoredBackup Backup { get; set; } = backup;

        /// <summary>The key that has signed the release.</summary>
        public string? ReleaseKey { get; set; }

        public bool IsUndeletable { get; set; }

        public bool IsSampleLost { get; set; }

        public ManifestState Manifest { get; set; }

        public bool IsReadable => Manifest == ManifestState.Intact;

        public bool IsGood => IsReadable && Backup.Test?.HasPassed != false;

        public StoredBackup ReadWith(string? key)
        {
            var unreadable = new StoredBackup(Backup.Id, Manifest: null) { IsUnreadable = true };
            return Manifest switch
            {
                ManifestState.Deleted => new(Backup.Id, Manifest: null),
                ManifestState.Unreadable => unreadable,
                ManifestState.Replaced => unreadable with { SignatureFault = SignatureFault.Wrong },
                _ when key == owner.KeyFingerprint => ReleaseKey == key ? Backup : Backup with { Released = [] },
                _ => unreadable with
                {
                    SignatureFault = SignatureFault.Wrong,
                    NamedFingerprint = owner.KeyFingerprint,
                    NamedDeployment = owner.Deployment,
                    NeedsOtherKey = true,
                    Unverified = Backup,
                },
            };
        }
    }
}
