using RedisInfra.Model.Backups.Format;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.History;

/// <summary>A folder of backups as one deployment sees it: which backups are its own, and which may go.</summary>
/// <param name="settings">The deployment, and its rules for retention.</param>
/// <param name="stored">All folders.</param>
public sealed class BackupHistory(BackupSettings settings, IReadOnlyList<StoredBackup> stored)
{
    /// <summary>The backups of this deployment, newest first.</summary>
    public IReadOnlyList<StoredBackup> Own { get; } = BackupOrder.NewestFirst(stored.Where(settings.IsOwn));

    /// <summary>The backup with which a new backup is compared; null if there is none, or no drop is sought.</summary>
    public StoredBackup? Predecessor => SeeksDrops && Own is [var newest, ..] ? newest : null;

    /// <summary>The held backups that this deployment reports, with any key, newest first.</summary>
    public IReadOnlyList<StoredBackup> Held => Holds.Held.FindAll(backup => backup.IsHeldBySuccessor()
        ? HasSameName(backup) && Holds.OriginOf(backup) != settings.Origin()
        : Holds.OriginOf(backup) == settings.Origin());

    /// <summary>The newest backup of this deployment that has passed a test; null if none has.</summary>
    public StoredBackup? NewestTested => Own.FirstOrDefault(backup => backup.Test?.HasPassed == true);

    private BackupHolds Holds { get; } = new(stored);

    private bool SeeksDrops => settings.DropDetection != DropDetection.None;

    /// <summary>The backups of this deployment whose <see cref="LateHolds"/> must be stored.</summary>
    public IEnumerable<StoredBackup> FindLateHolds() => LateHolds.Find(Own);

    /// <summary>Gives a new backup its place in the history, and compares it with its predecessor.</summary>
    /// <param name="taken">The description of the new snapshots.</param>
    /// <param name="lookups">What has become of the samples of the <see cref="Predecessor"/>.</param>
    /// <param name="lookupFailure">Why that isn't known; null if it is, or if there are no samples.</param>
    public BackupPlan Append(BackupManifest taken, IReadOnlyList<SampleLookup> lookups, string? lookupFailure = null)
    {
        var manifest = taken with
        {
            Sequence = BackupOrder.NextSequence(stored, taken.Time),
            Unread = SeeksDrops ? LateHolds.FindUnread(stored, Predecessor) : [],
        };
        List<StoredBackup> held = [];
        if (Predecessor is { } predecessor)
        {
            var doubt = $"the names of its keys couldn't be looked up: {lookupFailure}";
            var uncertain = new BackupHold(manifest.Sequence, manifest.Origin(), doubt) { IsUncertain = true };
            var drop = KeyDrops.Find(predecessor.Manifest!, manifest, lookups);
            Hold(predecessor, drop ?? (lookupFailure is null ? null : uncertain));
        }

        if (SeeksDrops && FindForeignPredecessor(manifest) is { } foreign)
            Hold(foreign, KeyDrops.Find(foreign.Manifest!, manifest, []));

        var next = new BackupHistory(settings, [.. held.UnionBy(stored, backup => backup.Id)]);
        var heldIds = next.Held.Select(backup => backup.Id).ToList();
        return new(manifest with { Held = heldIds }, held, next.Report(manifest.Time));

        void Hold(StoredBackup backup, BackupHold? hold)
        {
            // Such a hold comes from a Job that found the drop, and then failed to store its backup.
            var isHeld = backup.Hold is { Released: null } && !backup.IsHeldBySuccessor();
            if (hold is not null && !isHeld)
                held.Add(backup with { Hold = hold });
        }
    }

    /// <param name="time">When the folders were listed.</param>
    public HoldReport Report(DateTimeOffset time) => Holds.Report(Held, time);

    /// <summary>
    /// The folders that no rule keeps. These always stay: the backups from before a drop, the newest backup that has
    /// passed a test, backups of other deployments, and backups that can't be read. A backup whose test has failed or
    /// can't be read displaces no other backup.
    /// </summary>
    public IReadOnlyList<string> FindExpired(DateTimeOffset now)
    {
        var trusted = Own.Where(backup => backup.IsTrusted()).ToList();
        var kept = Holds.FindProtected();
        kept.UnionWith(settings.Keep.Choose(Own).Concat(settings.Keep.Choose(trusted)).Select(backup => backup.Id));
        kept.UnionWith(LateHolds.FindStillNeeded(stored, Own));
        if (NewestTested is { } tested)
            kept.Add(tested.Id);

        var abandoned = stored.Where(backup => backup.Manifest is null && !MayBeWritten(backup, now));
        return
        [
            .. Own.Concat(abandoned).Where(backup => !backup.IsUnreadable).Select(backup => backup.Id).Except(kept)
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>What speaks against deleting a folder by hand, as a clause; null if nothing does.</summary>
    public string? FindProtection(StoredBackup backup, DateTimeOffset now)
    {
        if (Holds.FindProtected().Contains(backup.Id))
            return "it is kept because keys have disappeared since it was taken";
        if (backup.NeedsOtherKey)
            return $"it was taken with {BackupKey.Describe(backup.NamedFingerprint!)}, and may be intact";
        if (backup.Manifest is not { } manifest)
            return !backup.IsUnreadable && MayBeWritten(backup, now) ? "a Job may still be storing it" : null;
        if (!settings.IsOwn(backup))
            return $"another deployment or another key has written it ({manifest.Origin()})";
        if (backup.Id == Own.FirstOrDefault(own => own.IsTrusted())?.Id)
            return "it is the newest usable backup";
        return backup.Id == NewestTested?.Id ? "it is the newest backup that has passed a test" : null;
    }

    /// <summary>The held backups that a release applies to.</summary>
    /// <param name="id">The id of a backup; null for all held backups of this deployment.</param>
    /// <exception cref="DiagnosticException">That backup doesn't exist, or only others are held.</exception>
    public IReadOnlyList<StoredBackup> ChooseToRelease(string? id)
    {
        if (id is null)
            return Held;

        // Without the key, the release wouldn't be signed, and another deployment couldn't read it.
        var held = Holds.Held.FindAll(
            backup => settings.IsEncrypted || backup.Manifest?.IsEncrypted != true || HasSameName(backup));
        if (held.Find(backup => backup.Id == id) is { } named)
            return [named];

        // A runbook may release a backup twice, or one that was never held. That only hides a mistake if others are.
        if (held is [] && stored.Any(backup => backup.Id == id))
            return [];

        var ids = Amounts.List(held.Select(backup => backup.Id));
        throw new DiagnosticException(HoldErrors.NotHeld.At(
            settings.Place, $"Backup {id} isn't held, so nothing was released.",
            remedy: held is [] ? null : $"The held backups are {ids}."));
    }

    /// <summary>What a new deployment should know about the backups that it finds; null if none has keys.</summary>
    public Diagnostic? DescribeEarlierBackups()
    {
        var withSameName = BackupOrder.NewestFirst(
            stored.Where(backup => backup.Manifest?.Deployment == settings.Deployment));
        var withKeys = withSameName.Find(backup => backup.Manifest!.Files.Any(file => file.Keys > 0));
        return withKeys is null
            ? null
            : HoldErrors.EarlierBackups.At(
                settings.Place,
                $"The folder already has {Amounts.Count(withSameName.Count, "backup")} of {settings.Deployment}. The "
                + $"newest backup with keys is {withKeys.Id}, with {withKeys.Manifest!.Contents()}.");
    }

    /// <summary>The finding for a write that has failed, although all expired backups are gone.</summary>
    public Diagnostic DescribeUsage(DateTimeOffset now)
    {
        var bytes = Own.SelectMany(backup => backup.Manifest!.Files).Sum(file => file.Bytes);
        var unfinished = stored.Where(backup => backup is { Manifest: null, IsUnreadable: false })
            .Where(backup => MayBeWritten(backup, now)).Select(backup => backup.Id).ToList();
        var text = $"The folder has {Amounts.Count(Own.Count, "backup")} of this deployment in {Amounts.Bytes(bytes)}, "
            + $"with {Held.Count} held after a drop of keys.";
        if (unfinished is not [])
            text += $" These folders are unfinished, and are deleted after a day: {Amounts.List(unfinished)}.";
        return HoldErrors.NoRoom.At(
            settings.Place, text, remedy: $"{HoldErrors.NoRoom.Remedy} {DestructiveAdvice.DeleteBackups()}.");
    }

    private static bool MayBeWritten(StoredBackup backup, DateTimeOffset now) =>
        now - StoredBackup.TimeOf(backup.Id) <= StoredBackup.LongestRun;

    private bool HasSameName(StoredBackup backup) => backup.Manifest?.Deployment == settings.Deployment;

    /// <summary>
    /// The last backup before the key or the Kubernetes cluster changed, if the new backup is the first one after that
    /// change; else null. It never replaces the <see cref="Predecessor"/>, because it may be forged.
    /// </summary>
    private StoredBackup? FindForeignPredecessor(BackupManifest next)
    {
        var withSameName = BackupOrder.NewestFirst(stored.Select(backup => backup.AsClaimed()).Where(HasSameName));
        var ofOrigin = withSameName.FindAll(backup => backup.Manifest!.Origin() == next.Origin());
        if (ofOrigin is [])
        {
            // A twin with another key couldn't read the hold, and would report it.
            var newest = withSameName.FirstOrDefault();
            var hasSameKey = newest?.Manifest!.KeyFingerprint == settings.KeyFingerprint;
            return hasSameKey && newest?.MayBeHeld() == false ? newest : null;
        }

        var previous = Own is [] ? ofOrigin[0] : ofOrigin.Find(backup => backup.Manifest!.Sequence < next.Sequence);
        return previous is null || settings.IsOwn(previous) ? null : previous;
    }
}
