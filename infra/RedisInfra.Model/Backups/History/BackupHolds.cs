using RedisInfra.Model.Backups.Format;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups.History;

/// <summary>
/// What follows from the <see cref="BackupHold"/> files in a folder of backups. The backups of other keys count as they
/// are <see cref="StoredBackup.Unverified"/>, so that a rotation of the key doesn't end a hold.
/// </summary>
/// <param name="stored">All folders.</param>
public sealed class BackupHolds(IReadOnlyList<StoredBackup> stored)
{
    /// <summary>Two drops keep a message readable, and within the size of a termination message.</summary>
    private const int MaxDescribed = 2;

    private const int MaxDropLength = 900;

    private readonly List<StoredBackup> _newestFirst =
        SettleTwins(BackupOrder.NewestFirst(LateHolds.Apply([.. stored.Select(backup => backup.AsClaimed())])));

    /// <summary>
    /// The held backups, newest first. A hold that can't be read counts, unless nothing says whose backup it is: that
    /// folder may belong to another key, or may have been archived.
    /// </summary>
    public List<StoredBackup> Held => _newestFirst.FindAll(backup => backup.MayBeHeld() && OriginOf(backup) != null);

    /// <summary>The <see cref="BackupManifest.Origin"/> of a held backup; null if it isn't known.</summary>
    public string? OriginOf(StoredBackup held)
    {
        var newestManifests = _newestFirst.Select(backup => backup.Manifest).OfType<BackupManifest>()
            .DistinctBy(manifest => manifest.Origin());
        return held.Manifest?.Origin()
            ?? held.Hold?.Origin
            ?? newestManifests.FirstOrDefault(manifest => manifest.Held.Contains(held.Id))?.Origin();
    }

    /// <summary>
    /// The ids of the backups that must stay because of a drop. A held backup may be damaged, so the newest backup up
    /// to it that isn't known to be bad stays, too, and so does the newest one that has passed a test. Each key
    /// has its own, so that a forged manifest can't displace a signed one.
    /// </summary>
    public HashSet<string> FindProtected()
    {
        List<StoredBackup> kept = [];
        foreach (var held in _newestFirst.Where(backup => backup.MayBeHeld()))
        {
            var earlier = UpTo(held).ToList();
            kept.Add(held);
            kept.AddRange(earlier.Where(backup => backup.IsTrusted()).DistinctBy(backup => backup.NamedFingerprint));
            var tested = earlier.Where(backup => backup.Test?.HasPassed == true);
            kept.AddRange(tested.DistinctBy(backup => backup.NamedFingerprint));
            kept.AddRange(BetweenHoldAndDrop(held));
        }

        return [.. kept.Select(backup => backup.Id)];
    }

    /// <summary>Describes the drops after some of the <see cref="Held"/> backups.</summary>
    public HoldReport Report(IReadOnlyList<StoredBackup> held, DateTimeOffset time)
    {
        var sentences = held.Take(MaxDescribed).Select(Describe).ToList();
        if (held.Count > MaxDescribed)
            sentences.Add($"In all, {held.Count} backups are held: see redisinfra backup list.");
        var newest = held is [var first, ..] ? first.Id : null;
        return new(time, held.Count, string.Join(' ', sentences)) { Newest = newest };
    }

    /// <summary>Why <c>latest</c> must not choose the newest backup; null if no drop came before that backup.</summary>
    /// <param name="newest">The newest backup.</param>
    /// <param name="place">The folder in messages.</param>
    public Diagnostic? RefuseLatest(StoredBackup newest, string place)
    {
        var earlier = Held.FindAll(backup => backup.Id != newest.Id);
        if (earlier is [])
            return null;

        var good = earlier.Select(LastGoodUpTo).OfType<StoredBackup>().Select(backup => backup.Id).Distinct().ToList();
        var before = good is [] ? "" : $"For the keys from before a drop, use {Amounts.List(good)}. ";
        var after = newest.IsTrusted()
            ? $"For the keys as they were afterwards, use {newest.Id}."
            : $"The newest backup, {newest.Id}, is damaged or unreadable.";
        return HoldErrors.LatestAfterDrop.At(
            place, $"It isn't clear which backup latest means. {Report(earlier, default).Text}",
            remedy: $"Set the id of a backup. {before}{after}");
    }

    /// <summary>The sentences about the drop after one of the <see cref="Held"/> backups.</summary>
    public string Describe(StoredBackup held)
    {
        if (held.Hold is not { } hold)
            return $"Keys may have disappeared after backup {held.Id}: its {BackupHold.FileName} can't be read.";

        // Without a key, anybody who can write to the backup storage can choose this text.
        var drop = Excerpt.Printable(hold.Drop, MaxDropLength);
        var fallback = LastGoodUpTo(held) switch
        {
            null => " That backup is damaged or unreadable, and there is no good backup before it.",
            var good when good.Id != held.Id => $" That backup is damaged or unreadable, so {good.Id} is kept, too.",
            _ => "",
        };
        return $"Keys {(hold.IsUncertain ? "may have" : "have")} disappeared after backup {held.Id}: {drop}.{fallback}";
    }

    /// <summary>
    /// Ends the hold of a supposed successor once the owner has taken another backup: the two are twins, and the owner
    /// has made its own comparison. If the owner has held the backup too, the twin may have overwritten that hold.
    /// </summary>
    private static List<StoredBackup> SettleTwins(List<StoredBackup> newestFirst) => newestFirst.ConvertAll(backup =>
    {
        if (!backup.IsHeldBySuccessor())
            return backup;
        var owner = backup.Manifest!.Origin();
        var newest = newestFirst.First(other => other.Manifest?.Origin() == owner);
        if (newest.Id == backup.Id)
            return backup;
        var isHeldByOwner = newest.Manifest!.Held.Contains(backup.Id);
        return backup with { Hold = isHeldByOwner ? backup.Hold! with { Origin = owner } : null };
    });

    private StoredBackup? LastGoodUpTo(StoredBackup held) => UpTo(held).FirstOrDefault(backup => backup.IsTrusted());

    /// <summary>A held backup and the backups before it, newest first, as far as their manifests can be read.</summary>
    private IEnumerable<StoredBackup> UpTo(StoredBackup held)
    {
        if (held.Manifest is not null)
            return Siblings(held).SkipWhile(backup => backup.Id != held.Id);

        var end = held.Hold?.Sequence ?? StoredBackup.TimeOf(held.Id)?.ToUnixTimeMilliseconds();
        return Siblings(held).Where(backup => backup.Manifest!.Sequence < end);
    }

    /// <summary>
    /// The backups between a held backup and the drop. The Job that found the drop didn't see them, because they were
    /// unreadable at that moment, or were still being stored.
    /// </summary>
    private IEnumerable<StoredBackup> BetweenHoldAndDrop(StoredBackup held) => Siblings(held).Where(
        backup => backup.Manifest!.Sequence >= held.Manifest?.Sequence
            && backup.Manifest.Sequence < held.Hold?.Sequence);

    /// <summary>The readable backups of the same deployment; of all deployments if that isn't known.</summary>
    private IEnumerable<StoredBackup> Siblings(StoredBackup held)
    {
        var origin = OriginOf(held);
        return _newestFirst.Where(
            backup => backup.Manifest is { } manifest && (origin is null || manifest.Origin() == origin));
    }
}
