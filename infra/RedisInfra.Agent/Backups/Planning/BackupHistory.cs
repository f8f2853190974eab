using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>A folder of backups as one deployment sees it: which backups are its own, and which may go.</summary>
/// <param name="settings">The deployment, and its rules for retention.</param>
/// <param name="stored">All folders.</param>
public sealed class BackupHistory(BackupSettings settings, IReadOnlyList<StoredBackup> stored)
{
    /// <summary>
    /// This keeps manifests small if an application drops its keys all the time. An older hold stays open, because
    /// retention keeps its newest witness.
    /// </summary>
    private const int MaxRepeatedHolds = 16;

    /// <summary>The ids of the backups that a restore needs.</summary>
    public IReadOnlyList<string> Restored { get; init; } = [];

    /// <summary>A backup that couldn't be stored yet. Its holds already count, but it displaces no backup.</summary>
    public StoredBackup? Pending { get; init; }

    /// <summary>The backups of this deployment, newest first.</summary>
    public IReadOnlyList<StoredBackup> Own { get; } = BackupOrder.NewestFirst(stored.Where(settings.IsOwn));

    /// <summary>The backup with which a new backup is compared; null if there is none, or no drop is sought.</summary>
    public StoredBackup? Predecessor => SeeksDrops && Own is [var newest, ..] ? newest : null;

    /// <summary>The holds that this deployment reports, with any key, newest first.</summary>
    public IReadOnlyList<BackupHold> Held => Holds.Find(IsReported);

    /// <summary>The newest backup of this deployment that has passed a test; null if none has.</summary>
    public StoredBackup? NewestTested => Own.FirstOrDefault(backup => backup.Test?.HasPassed == true);

    private BackupHolds Holds { get; } = new(stored);

    private bool SeeksDrops => settings.DropDetection != DropDetection.None;

    /// <summary>
    /// The folders that can't be read, and may be newer than the <see cref="Predecessor"/>. A drop after one of them
    /// can't be ruled out, and it may be the only witness of a hold.
    /// </summary>
    public List<StoredBackup> FindUnread(DateTimeOffset now)
    {
        if (!SeeksDrops)
            return [];

        // Only the time in its id says where such a folder belongs, and that means nothing if the clock has gone back.
        var newest = Predecessor ?? WithSameName().FirstOrDefault();
        var since = newest?.Manifest!.Time <= now ? StoredBackup.TimeOf(newest.Id) : DateTimeOffset.MinValue;
        var unreadable = stored.Where(backup => backup is { Manifest: null, Unverified: null });
        return [.. unreadable.Where(backup => settings.MayBeOwn(backup) && StoredBackup.TimeOf(backup.Id) >= since)];
    }

    /// <summary>Gives a new backup its place in the history, and compares it with its predecessor.</summary>
    /// <param name="taken">The description of the new snapshots.</param>
    /// <param name="lookups">What has become of the samples of the <see cref="Predecessor"/>.</param>
    /// <param name="lookupFailure">Why that isn't known; null if it is, or if there are no samples.</param>
    public BackupPlan Append(BackupManifest taken, IReadOnlyList<SampleLookup> lookups, string? lookupFailure = null)
    {
        var manifest = taken with { Sequence = BackupOrder.NextSequence(stored, taken.Time) };
        List<BackupHold> placed = [];
        if (Predecessor is { } predecessor)
        {
            if (KeyDrops.Find(predecessor.Manifest!, manifest, lookups) is { } drop)
                placed.Add(Hold(predecessor, drop));
            else if (lookupFailure is not null)
                placed.Add(Doubt(predecessor, $"the names of its keys couldn't be looked up: {lookupFailure}"));
        }

        var foreign = SeeksDrops ? FindForeignPredecessor(manifest) : null;
        if (foreign is not null && KeyDrops.Find(foreign.Manifest!, manifest, []) is { } foreignDrop)
            placed.Add(Hold(foreign, foreignDrop));
        foreach (var unread in FindUnread(manifest.Time))
            placed.Add(Doubt(unread, $"it couldn't be compared, because {unread.UnreadableReason}"));

        var open = placed.UnionBy(Held, hold => hold.Id).ToList();
        // A copy would bring a released hold back for good. If the hold is open, retention keeps its newest witness.
        var certainlyOpen = Held.Where(hold => Holds.WitnessesOf(hold.Id).Any(witness => !witness.IsReleaseUnknown));
        var listed = placed.UnionBy(certainlyOpen, hold => hold.Id).Take(placed.Count + MaxRepeatedHolds);
        return new(manifest with { Holds = [.. listed] }, Holds.Report(open, manifest.Time), DescribeUnrecorded());

        Diagnostic? DescribeUnrecorded() => placed is []
            ? null
            : SharedErrors.KeysDropped.At(
                settings.Place, Holds.Report(placed, manifest.Time).Text,
                cause: "The hold is only recorded when a backup can be stored. Until then, the hourly check doesn't "
                    + "report it. Retention keeps the last good backup meanwhile.");

        BackupHold Hold(StoredBackup backup, string why) => new(
            backup.Id, (backup.Manifest ?? manifest).Origin(), manifest.Sequence,
            Excerpt.Printable(why, BackupHold.MaxDropLength));

        BackupHold Doubt(StoredBackup backup, string why) => Hold(backup, why) with { IsUncertain = true };
    }

    /// <param name="time">When the folders were listed.</param>
    public HoldReport Report(DateTimeOffset time) => Holds.Report(Held, time);

    /// <summary>
    /// The folders that no rule keeps. These always stay: the backups from before a drop, the backup of a restore, the
    /// newest backup that has passed a test, backups of other deployments, and backups that can't be read. A backup
    /// whose test has failed or can't be read displaces no other backup.
    /// </summary>
    public IReadOnlyList<string> FindExpired(DateTimeOffset now)
    {
        var trusted = Own.Where(backup => backup.IsTrusted()).ToList();
        var kept = Holds.FindProtected();
        kept.UnionWith(settings.Keep.Choose(Own).Concat(settings.Keep.Choose(trusted)).Select(backup => backup.Id));
        kept.UnionWith(FindNewestWitnesses());
        kept.UnionWith(Restored);
        kept.UnionWith(WithPending()?.Holds.FindProtected() ?? []);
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
        if (Restored.Contains(backup.Id))
            return "an unfinished restore uses it";
        if (backup.NeedsOtherKey)
            return $"it was taken with {BackupKey.Describe(backup.NamedFingerprint!)}, and may be intact";
        if (backup.Manifest is not { } manifest)
            return !backup.IsUnreadable && MayBeWritten(backup, now) ? "a Job may still be storing it" : null;
        if (!settings.IsOwn(backup))
            return $"another deployment or another key has written it ({manifest.Origin()})";
        if (backup.Id == Own.FirstOrDefault(own => own.IsTrusted())?.Id)
            return "it is the newest usable backup";
        if (backup.Id == NewestTested?.Id)
            return "it is the newest backup that has passed a test";
        return FindNewestWitnesses().Contains(backup.Id) ? "it is the newest backup that records a drop of keys" : null;
    }

    /// <summary>The ids of the held backups that a release applies to.</summary>
    /// <param name="id">The id of a backup; null for all held backups of this deployment.</param>
    /// <exception cref="DiagnosticException">That backup doesn't exist, or only others are held.</exception>
    public IReadOnlyList<string> ChooseToRelease(string? id)
    {
        if (id is null)
            return [.. Held.Select(hold => hold.Id)];

        var held = Holds.Find((_, witness) => CanRelease(witness)).ConvertAll(hold => hold.Id);
        if (held.Contains(id))
            return [id];

        // A runbook may release a backup twice, or one that was never held. That only hides a mistake if others are.
        if (held is [] && stored.Any(backup => backup.Id == id))
            return [];

        throw new DiagnosticException(AgentErrors.NotHeld.At(
            settings.Place, $"Backup {id} isn't held, so nothing was released.",
            remedy: held is [] ? null : $"The held backups are {Amounts.List(held)}."));
    }

    /// <summary>The files that release some backups, by the id of the witness beside which each is stored.</summary>
    public IEnumerable<(string Witness, BackupRelease Release)> PlanRelease(IReadOnlyList<string> ids)
    {
        var witnesses = ids.SelectMany(Holds.WitnessesOf).Where(witness => CanRelease(witness.Manifest!));
        foreach (var witness in witnesses.DistinctBy(witness => witness.Id))
        {
            var listed = witness.Manifest!.Holds.Select(hold => hold.Id);
            yield return (witness.Id, new([.. listed.Intersect(witness.Released.Concat(ids))]));
        }
    }

    /// <summary>What a new deployment should know about the backups that it finds; null if none has keys.</summary>
    public Diagnostic? DescribeEarlierBackups()
    {
        var withSameName = BackupOrder.NewestFirst(
            stored.Where(backup => backup.Manifest?.Deployment == settings.Deployment));
        var withKeys = withSameName.Find(backup => backup.Manifest!.Files.Any(file => file.Keys > 0));
        if (withKeys is null)
            return null;

        var count = $"The folder already has {Amounts.Count(withSameName.Count, "backup")} of {settings.Deployment}.";
        var held = Holds.Find((_, witness) => witness.Deployment == settings.Deployment);
        if (held is [])
        {
            return AgentErrors.EarlierBackups.At(
                settings.Place, $"{count} {Name("newest backup with keys", withKeys)}");
        }

        // The newest backup lacks the keys that have disappeared, so it must not look like the one to restore.
        var drops = Holds.Report(held, default).Text;
        var good = Holds.FindLastGood(held) is [var last, ..] ? Name("last good backup before a drop", last) : "";
        return AgentErrors.EarlierBackups.At(settings.Place, $"{count} {drops} {good}".TrimEnd());

        static string Name(string role, StoredBackup backup) =>
            $"The {role} is {backup.Id}, with {backup.Manifest!.Contents()}.";
    }

    /// <summary>The finding for a write that has failed, although all expired backups are gone.</summary>
    public Diagnostic DescribeUsage(DateTimeOffset now)
    {
        var bytes = Own.SelectMany(backup => backup.Manifest!.Files).Sum(file => file.Bytes);
        var unfinished = stored.Where(backup => backup is { Manifest: null, IsUnreadable: false })
            .Where(backup => MayBeWritten(backup, now)).Select(backup => backup.Id).ToList();
        var text = $"The folder has {Amounts.Count(Own.Count, "backup")} of this deployment in {Amounts.Bytes(bytes)}, "
            + $"with {(WithPending() ?? this).Held.Count} held after a drop of keys.";
        if (unfinished is not [])
            text += $" These folders are unfinished, and are deleted after a day: {Amounts.List(unfinished)}.";
        return AgentErrors.NoRoomForBackup.At(
            settings.Place, text, remedy: $"{AgentErrors.NoRoomForBackup.Remedy} {AgentAdvice.DeleteBackups()}.");
    }

    private static bool MayBeWritten(StoredBackup backup, DateTimeOffset now) =>
        now - StoredBackup.TimeOf(backup.Id) <= StoredBackup.LongestRun;

    /// <summary>The history after the <see cref="Pending"/> backup is stored; null if there is none.</summary>
    private BackupHistory? WithPending() =>
        Pending is null ? null : new(settings, [.. stored.Where(backup => backup.Id != Pending.Id), Pending]);

    /// <summary>A deployment reports its own holds, and the holds on its predecessor in another cluster.</summary>
    private bool IsReported(BackupHold hold, BackupManifest witness)
    {
        var isOnPredecessor = hold.Origin != witness.Origin() && hold.Origin != settings.Origin();
        return witness.Origin() == settings.Origin() || (isOnPredecessor && witness.Deployment == settings.Deployment);
    }

    /// <summary>Without the key, the release wouldn't be signed, and another deployment couldn't read it.</summary>
    private bool CanRelease(BackupManifest witness) =>
        settings.IsEncrypted || !witness.IsEncrypted || witness.Deployment == settings.Deployment;

    /// <summary>The ids of the backups that keep holds open. Usually that is just the newest backup.</summary>
    private IEnumerable<string> FindNewestWitnesses() => Held
        .Select(hold => Holds.WitnessesOf(hold.Id).FirstOrDefault(settings.IsOwn)?.Id).OfType<string>();

    /// <summary>The readable backups with this namespace and name, with any key, newest first.</summary>
    private List<StoredBackup> WithSameName() => BackupOrder.NewestFirst(stored
        .Select(backup => backup.AsClaimed()).Where(backup => backup.Manifest?.Deployment == settings.Deployment));

    /// <summary>
    /// The last backup before the key or the Kubernetes cluster changed, if the new backup is the first one after that
    /// change; else null. It never replaces the <see cref="Predecessor"/>, because it may be forged.
    /// </summary>
    private StoredBackup? FindForeignPredecessor(BackupManifest next)
    {
        var withSameName = WithSameName();
        var ofOrigin = withSameName.FindAll(backup => backup.Manifest!.Origin() == next.Origin());
        if (ofOrigin is [])
        {
            // Only a backup that is signed with the same key can show that its deployment is still alive.
            var newest = withSameName.FirstOrDefault();
            return newest?.Manifest!.KeyFingerprint == settings.KeyFingerprint ? newest : null;
        }

        var previous = Own is [] ? ofOrigin[0] : ofOrigin.Find(backup => backup.Manifest!.Sequence < next.Sequence);
        return previous is null || settings.IsOwn(previous) ? null : previous;
    }
}

/// <summary>What a Job stores after it has taken the snapshots.</summary>
/// <param name="Manifest">The manifest of the new backup.</param>
/// <param name="Report">The held backups afterwards.</param>
/// <param name="UnrecordedDrop">The finding in case the backup can't be stored; null if it places no hold.</param>
public sealed record BackupPlan(BackupManifest Manifest, HoldReport Report, Diagnostic? UnrecordedDrop);
