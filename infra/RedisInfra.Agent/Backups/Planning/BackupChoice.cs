using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// The backup that a deployment tests or downloads. Neither changes a server, so a drop of keys doesn't refuse the
/// newest backup, as it does in <see cref="RestorePlanner.Choose"/>.
/// </summary>
/// <param name="Backup">Its manifest can be trusted, and its snapshots can be decrypted.</param>
/// <param name="Drop">Names the held backups if no backup was named; otherwise null.</param>
public sealed record BackupChoice(StoredBackup Backup, Diagnostic? Drop)
{
    /// <param name="settings">The deployment.</param>
    /// <param name="stored">All folders, or only the named backup.</param>
    /// <param name="id">Null for the newest backup of the deployment.</param>
    /// <exception cref="DiagnosticException">There is no such usable backup.</exception>
    public static BackupChoice Make(BackupSettings settings, IReadOnlyList<StoredBackup> stored, string? id)
    {
        var candidates = stored.Where(backup => id is null ? settings.MayBeOwn(backup) : backup.Id == id);
        var chosen = BackupOrder.NewestFirst(candidates).FirstOrDefault();
        if (chosen?.SignatureRefusal(settings.Place) is { } refusal)
            throw new DiagnosticException(refusal);
        if (chosen is { Manifest: { } manifest })
        {
            var holds = id is null ? new BackupHistory(settings, stored).Report(manifest.Time) : null;
            return new(chosen, holds?.ToDiagnostic(settings.Place));
        }

        var wanted = id is null ? $"The newest backup of {settings.Deployment}" : $"Backup {id}";
        var reason = chosen?.IsUnreadable == true
            ? $"{chosen.Id} is unreadable, because {chosen.UnreadableReason}"
            : $"there is no such backup{ForeignBackups.Note(stored, settings)}";
        throw new DiagnosticException(
            SharedErrors.NoUsableBackup.At(settings.Place, $"{wanted} can't be used: {reason}."));
    }
}
