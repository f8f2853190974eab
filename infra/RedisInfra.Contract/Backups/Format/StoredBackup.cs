using System.Globalization;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>A folder in the backup storage whose name is a backup id.</summary>
/// <param name="Id">The backup's name, such as 20261225T180000Z-3f9a1c. Ids sort by time.</param>
/// <param name="Manifest">
/// The manifest; null if the folder has none, or if the manifest is unreadable: see <see cref="IsUnreadable"/>.
/// </param>
/// <param name="Test">
/// The latest test result; null if the backup was never tested, or if the result is unreadable.
/// </param>
public sealed record StoredBackup(string Id, BackupManifest? Manifest, RestoreTest? Test = null) : IDocument
{
    private const string TimeFormat = "yyyyMMdd'T'HHmmss'Z'";
    private const int RandomDigits = 6;

    /// <summary>Up to this age, a folder without a manifest may belong to a Job that is still running.</summary>
    public static TimeSpan LongestRun { get; } = TimeSpan.FromDays(1);

    /// <summary>The files that describe a backup. Only the manifest must exist.</summary>
    public static IReadOnlyList<string> FileNames { get; } =
        [BackupManifest.FileName, RestoreTest.FileName, BackupRelease.FileName];

    /// <summary>
    /// Whether its manifest or its test result couldn't be read, is damaged, is from a newer RedisInfra, or lacks a
    /// valid signature. Such a backup is never deleted by retention.
    /// </summary>
    public bool IsUnreadable { get; init; }

    /// <summary>Why it is unreadable, such as "manifest.json couldn't be read: permission denied"; else "".</summary>
    public string UnreadableReason { get; init; } = "";

    /// <summary>What is wrong with the signature of its manifest. Nothing in such a manifest is read.</summary>
    public SignatureFault SignatureFault { get; init; }

    /// <summary>
    /// The fingerprint that its manifest names, or <see cref="BackupKey.None"/>; null if that isn't known. It is also
    /// read without a valid signature, so it must never be a reason to use a backup, or to let it expire.
    /// </summary>
    public string? NamedFingerprint { get; init; }

    /// <summary>The deployment that its manifest names; null if that isn't known. It is as untrusted as the key.
    /// </summary>
    public string? NamedDeployment { get; init; }

    /// <summary>Whether it names the fingerprint of a key that this Job doesn't have.</summary>
    public bool NeedsOtherKey { get; init; }

    /// <summary>The ids in its <see cref="BackupRelease"/>; empty if it has none that can be trusted.</summary>
    public IReadOnlyList<string> Released { get; init; } = [];

    /// <summary>Whether its <see cref="BackupRelease"/> couldn't be read, so that its holds may have ended.</summary>
    public bool IsReleaseUnknown { get; init; }

    /// <summary>
    /// What the files say if they name another key, or none, so that their signatures can't be checked; else null. It
    /// may be a reason to keep or to report a backup, but never to use one, or to let one expire.
    /// </summary>
    public StoredBackup? Unverified { get; init; }

    /// <summary>Reads the files of a folder.</summary>
    /// <param name="id">The folder's name.</param>
    /// <param name="files">The folder's files. A file is only left out if it is certain that it doesn't exist.</param>
    /// <param name="signer">Checks their signatures; null if no key is declared.</param>
    public static StoredBackup Parse(string id, IReadOnlyList<StoredFile> files, BackupSigner? signer)
    {
        List<string> reasons = [];
        var manifest = ReadTrusted<BackupManifest>(BackupManifest.FileName);
        if (manifest is not null && ManifestRules.FindFlaw(manifest) is { } flaw)
        {
            reasons.Add($"{BackupManifest.FileName} {flaw}");
            manifest = null;
        }

        // The id was made from the time. With a later time, this backup would stay the newest one.
        if (TimeOf(id) is { } timeOfId && manifest?.Time - timeOfId > LongestRun)
        {
            var isOrderedByTime = manifest!.Sequence == manifest.Time.ToUnixTimeMilliseconds();
            var sequence = isOrderedByTime ? timeOfId.ToUnixTimeMilliseconds() : manifest.Sequence;
            manifest = manifest with { Time = timeOfId, Sequence = sequence };
        }

        var test = ReadTrusted<RestoreTest>(RestoreTest.FileName);
        var release = Find(BackupRelease.FileName);
        var isReleaseTrusted = release is not null && Check(release) == SignatureFault.None;
        var released = isReleaseTrusted ? Document.Read<BackupRelease>(release!.Text).Value?.Backups : null;
        var unverified = Document.Peek<UnverifiedFields>(Find(BackupManifest.FileName)?.Text ?? "");
        var namedFingerprint = FingerprintIn(unverified);
        var isUnverifiable =
            signer is not null && namedFingerprint is not null && namedFingerprint != signer.Fingerprint;
        return new(id, manifest, test)
        {
            Unverified = isUnverifiable ? Parse(id, files, signer: null) : null,
            NamedFingerprint = namedFingerprint,
            NamedDeployment = unverified?.Deployment,
            NeedsOtherKey = namedFingerprint is not (null or BackupKey.None) && namedFingerprint != signer?.Fingerprint,
            Released = released ?? [],
            IsReleaseUnknown = release?.ReadFailure is not null,
            IsUnreadable = reasons.Count > 0,
            UnreadableReason = reasons.FirstOrDefault(""),
            SignatureFault = Check(Find(BackupManifest.FileName)),
        };

        StoredFile? Find(string name) => files.FirstOrDefault(file => file.Name == name);

        SignatureFault Check(StoredFile? file) => signer is not null && file is { ReadFailure: null }
            ? signer.Check($"{id}/{file.Name}", file.Text)
            : SignatureFault.None;

        T? ReadTrusted<T>(string name) where T : class, IDocument
        {
            if (Find(name) is not { } file)
                return null;

            var content = Document.Read<T>(file.Text);
            if (file.ReadFailure is { } failure)
                reasons.Add($"{name} couldn't be read: {failure}");
            else if (Check(file) != SignatureFault.None)
                reasons.Add($"{name} isn't signed with the key");
            else if (content.Flaw is not null)
                reasons.Add($"{name} {content.Flaw}");
            else
                return content.Value;
            return null;
        }
    }

    /// <summary>Whether nothing speaks against the backup. It may never have been tested.</summary>
    public bool IsTrusted() => Manifest is not null && !IsUnreadable && Test?.HasPassed != false;

    /// <summary>Whether the manifest is unreadable for a reason that may pass, unlike a wrong signature.</summary>
    public bool MayBecomeReadable() => Manifest is null && IsUnreadable && SignatureFault == SignatureFault.None;

    /// <summary>The holds in its manifest for which it has no release.</summary>
    public IEnumerable<BackupHold> UnreleasedHolds() => Manifest?.Holds.ExceptBy(Released, hold => hold.Id) ?? [];

    /// <summary>The backup as its files describe it, even if they are <see cref="Unverified"/>.</summary>
    public StoredBackup AsClaimed() => Unverified ?? this;

    /// <summary>
    /// The refusal of a backup that needs another key, or that the declared key hasn't signed; null for any other.
    /// </summary>
    /// <param name="location">The backup's folder in messages.</param>
    public Diagnostic? SignatureRefusal(string location) => SignatureFault switch
    {
        _ when NeedsOtherKey => SharedErrors.WrongKey.At(
            location, $"Backup {Id} needs {BackupKey.Describe(NamedFingerprint!)}.",
            cause: SignatureFault == SignatureFault.None ? "No key is declared." : "The declared key is another one.",
            remedy: "To restore it, set restore.encryptionSecretName to a Secret with that key. The command redisinfra "
                + "backup fingerprint prints the fingerprint of a key."),
        SignatureFault.Missing => SharedErrors.NotSigned.At(
            location, $"Backup {Id} isn't signed, although an encryption key is declared."),
        SignatureFault.Wrong => SharedErrors.WrongKey.At(
            location, $"The signature of backup {Id} doesn't match.",
            cause: "Somebody has changed its manifest, or has renamed its folder."),
        _ => null,
    };

    /// <summary>The id of a new backup. The random part keeps two Jobs of the same second apart.</summary>
    public static string NewId(DateTimeOffset time, Guid random) =>
        $"{time.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture)}-{$"{random:N}"[..RandomDigits]}";

    /// <summary>The time in an id; null for any other name.</summary>
    public static DateTimeOffset? TimeOf(string id)
    {
        if (id.Split('-') is not [var text, { Length: RandomDigits } random] || !random.All(char.IsAsciiHexDigitLower))
            return null;

        var isTime = DateTimeOffset.TryParseExact(
            text, TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time);
        return isTime ? time : null;
    }

    private static string? FingerprintIn(UnverifiedFields? manifest) => manifest switch
    {
        { IsEncrypted: false } => BackupKey.None,
        { KeyFingerprint: { } fingerprint } when BackupKey.IsFingerprint(fingerprint) => fingerprint,
        _ => null,
    };

    private sealed record UnverifiedFields(string Deployment, bool IsEncrypted, string? KeyFingerprint = null);
}

/// <summary>One of the <see cref="StoredBackup.FileNames"/> in the folder of a backup.</summary>
/// <param name="Name">The file's name in that folder.</param>
/// <param name="Text">The file's content; "" if it couldn't be read.</param>
public sealed record StoredFile(string Name, string Text)
{
    /// <summary>A larger file isn't read. A manifest needs less than 1 KiB for each shard.</summary>
    public const int MaxBytes = 4 << 20;

    /// <summary>
    /// Why the file couldn't be read; null if it was read. After a failure, it isn't even known whether it exists.
    /// </summary>
    public string? ReadFailure { get; init; }
}
