using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// What follows from the <see cref="BackupManifest.Holds"/> in a folder of backups. The backups of other keys count as
/// they are <see cref="StoredBackup.Unverified"/>, so that a rotation of the key doesn't end a hold.
/// </summary>
public sealed class BackupHolds
{
    /// <summary>Two drops keep a message readable, and within the size of a termination message.</summary>
    private const int MaxDescribed = 2;

    private readonly Dictionary<string, StoredBackup> _folders;
    private readonly List<StoredBackup> _newestFirst;
    private readonly List<(BackupHold Hold, StoredBackup Witness)> _open;

    /// <param name="stored">All folders.</param>
    public BackupHolds(IReadOnlyList<StoredBackup> stored)
    {
        _folders = stored.ToDictionary(backup => backup.Id, backup => backup.AsClaimed());
        _newestFirst = BackupOrder.NewestFirst(_folders.Values.Where(backup => backup.Manifest is not null));

        // The verified witnesses come first, so that a forged hold can't take the place of a signed one.
        var verified = stored.Where(backup => backup.Unverified is null).Select(backup => backup.Id).ToHashSet();
        _open =
        [
            .. _newestFirst.OrderByDescending(witness => verified.Contains(witness.Id))
                .SelectMany(witness => witness.UnreleasedHolds().Select(hold => (Hold: hold, Witness: witness)))
                .Where(listed => !HasEndedByItself(listed.Hold, listed.Witness)),
        ];
    }

    /// <summary>One hold for each held backup, newest first.</summary>
    public List<BackupHold> Held => Find((_, _) => true);

    /// <summary>One hold for each held backup that a matching manifest lists, newest first.</summary>
    public List<BackupHold> Find(Func<BackupHold, BackupManifest, bool> matches) =>
    [
        .. _open.Where(listed => matches(listed.Hold, listed.Witness.Manifest!)).Select(listed => listed.Hold)
            .DistinctBy(hold => hold.Id),
    ];

    /// <summary>The backups that list a held backup, and have no release for it.</summary>
    public IEnumerable<StoredBackup> WitnessesOf(string id) =>
        _open.Where(listed => listed.Hold.Id == id).Select(listed => listed.Witness);

    /// <summary>
    /// The ids of the backups that must stay because of a drop. A held backup may be damaged, so the newest backup up
    /// to it that isn't known to be bad stays, too, and so does the newest one that has passed a test. Each key
    /// has its own, so that a forged manifest can't displace a signed one.
    /// </summary>
    public HashSet<string> FindProtected()
    {
        List<StoredBackup> kept = [];
        foreach (var hold in _open.Select(listed => listed.Hold).Distinct())
        {
            var earlier = UpTo(hold).ToList();
            kept.AddRange(earlier.Where(backup => backup.IsTrusted()).DistinctBy(backup => backup.NamedFingerprint));
            var tested = earlier.Where(backup => backup.Test?.HasPassed == true);
            kept.AddRange(tested.DistinctBy(backup => backup.NamedFingerprint));
            kept.AddRange(BetweenHoldAndDrop(hold));
        }

        return [.. kept.Select(backup => backup.Id), .. Held.Select(hold => hold.Id)];
    }

    /// <summary>The remedy for a protected backup that wasn't deleted. A held backup should be released.</summary>
    public string AdviseOnDeletion(string id)
    {
        var force = $"{AgentAdvice.DeleteProtectedBackup(id)}.";
        var isHeld = Held.Exists(hold => hold.Id == id);
        return isHeld ? $"Release it instead. {AgentAdvice.ReleaseBackup(id)}. {force}" : force;
    }

    /// <summary>Describes some drops.</summary>
    public HoldReport Report(IReadOnlyList<BackupHold> held, DateTimeOffset time)
    {
        var sentences = held.Take(MaxDescribed).Select(Describe).ToList();
        if (held.Count > MaxDescribed)
            sentences.Add($"In all, {held.Count} backups are held: see redisinfra backup list.");
        var newest = held is [var first, ..] ? first.Id : null;
        return new(time, held.Count, string.Join(' ', sentences)) { Newest = newest };
    }

    /// <summary>Why <c>latest</c> must not choose the newest backup; null if no backup is held.</summary>
    /// <param name="newest">The newest backup.</param>
    /// <param name="place">The folder in messages.</param>
    public Diagnostic? RefuseLatest(StoredBackup newest, string place)
    {
        var held = Held;
        if (held is [])
            return null;

        var good = FindLastGood(held).ConvertAll(backup => backup.Id);
        var before = good is [] ? "" : $"For the keys from before a drop, use {Amounts.List(good)}. ";
        var after = newest.IsTrusted()
            ? $"For the keys as they were afterwards, use {newest.Id}."
            : $"The newest backup, {newest.Id}, is damaged or unreadable.";
        return AgentErrors.LatestAfterDrop.At(
            place, $"It isn't clear which backup latest means. {Report(held, default).Text}",
            remedy: $"Set the id of a backup. {before}{after}");
    }

    /// <summary>The last good backup before each of some drops, as far as there is one.</summary>
    public List<StoredBackup> FindLastGood(IEnumerable<BackupHold> held) =>
        [.. held.Select(LastGoodUpTo).OfType<StoredBackup>().DistinctBy(backup => backup.Id)];

    /// <summary>The sentences about a drop.</summary>
    public string Describe(BackupHold hold)
    {
        var fault = _folders.ContainsKey(hold.Id) ? "is damaged or unreadable" : "was deleted";
        var fallback = LastGoodUpTo(hold) switch
        {
            null => $" That backup {fault}, and there is no good backup before it.",
            var good when good.Id != hold.Id => $" That backup {fault}, so {good.Id} is kept.",
            _ => "",
        };
        var have = hold.IsUncertain ? "may have" : "have";
        return $"Keys {have} disappeared after backup {hold.Id}: {hold.Drop}.{fallback}";
    }

    /// <summary>
    /// The hold of a supposed successor ends once the owner has taken another backup: the two are twins, and the owner
    /// has made its own comparison. It also ends with the held backup, because that proof may have been deleted, too.
    /// </summary>
    private bool HasEndedByItself(BackupHold hold, StoredBackup witness)
    {
        if (hold.Origin == witness.Manifest!.Origin())
            return false;

        var withSameKey = BackupsOf(hold.Origin).Where(backup => backup.NamedFingerprint == witness.NamedFingerprint);
        return !_folders.ContainsKey(hold.Id) || withSameKey.Any(backup => backup.Manifest!.Sequence >= hold.Sequence);
    }

    private StoredBackup? LastGoodUpTo(BackupHold hold) => UpTo(hold).FirstOrDefault(backup => backup.IsTrusted());

    /// <summary>A held backup and the backups before it, newest first, as far as their manifests can be read.</summary>
    private IEnumerable<StoredBackup> UpTo(BackupHold hold)
    {
        if (ManifestOf(hold) is { } held)
            return BackupsOf(held.Origin()).SkipWhile(backup => backup.Id != hold.Id);

        // A witness is later than the held backup, even if another backup has found the same drop again.
        return BackupsOf(hold.Origin).Where(backup => backup.Manifest!.Sequence < hold.Sequence)
            .Where(backup => backup.Manifest!.Holds.All(listed => listed.Id != hold.Id));
    }

    /// <summary>
    /// The backups between a held backup and the drop. The Job that found the drop didn't see them, because they were
    /// unreadable at that moment, or were still being stored.
    /// </summary>
    private IEnumerable<StoredBackup> BetweenHoldAndDrop(BackupHold hold) => BackupsOf(hold.Origin).Where(
        backup => backup.Manifest!.Sequence >= ManifestOf(hold)?.Sequence && backup.Manifest.Sequence < hold.Sequence);

    private BackupManifest? ManifestOf(BackupHold hold) => _folders.GetValueOrDefault(hold.Id)?.Manifest;

    private IEnumerable<StoredBackup> BackupsOf(string origin) =>
        _newestFirst.Where(backup => backup.Manifest!.Origin() == origin);
}
