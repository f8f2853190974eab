using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Backups;

/// <summary>A folder in the backup storage whose name is a backup id.</summary>
/// <param name="Id">The backup's name, such as 20261225T180000Z-3f9a1c. Ids sort by time.</param>
/// <param name="Manifest">
/// The manifest; null if the folder has none, or if the manifest is unreadable: see <see cref="IsUnreadable"/>.
/// </param>
/// <param name="Test">
/// The latest test result; null if the backup was never tested, or if the result is unreadable.
/// </param>
public sealed record StoredBackup(string Id, BackupManifest? Manifest, RestoreTest? Test = null)
{
    private const string TimeFormat = "yyyyMMdd'T'HHmmss'Z'";
    private const int RandomDigits = 6;

    /// <summary>
    /// Whether its manifest or its test exists, but is damaged, is from a newer RedisInfra, or lacks a valid signature.
    /// </summary>
    public bool IsUnreadable { get; init; }

    /// <summary>What is wrong with the signature of its manifest. Nothing in such a manifest is read.</summary>
    public SignatureFault SignatureFault { get; init; }

    /// <summary>Reads the files of a folder.</summary>
    /// <param name="id">The folder's name.</param>
    /// <param name="manifest">The text of the backup's manifest; null if it has none.</param>
    /// <param name="test">The text of the backup's test result; null if it has none.</param>
    /// <param name="signer">Checks their signatures; null if no key is declared.</param>
    public static StoredBackup Parse(string id, string? manifest, string? test, BackupSigner? signer)
    {
        var description = ReadTrusted<BackupManifest>(BackupManifest.FileName, manifest);
        if (description?.IsUsable() == false)
            description = null;
        var result = ReadTrusted<RestoreTest>(RestoreTest.FileName, test);
        return new(id, description, result)
        {
            IsUnreadable = (manifest is not null && description is null) || (test is not null && result is null),
            SignatureFault = Check(BackupManifest.FileName, manifest),
        };

        SignatureFault Check(string name, string? text) =>
            signer is null || text is null ? SignatureFault.None : signer.Check($"{id}/{name}", text);

        T? ReadTrusted<T>(string name, string? text) where T : class =>
            text is not null && Check(name, text) == SignatureFault.None ? BackupJson.Read<T>(text) : null;
    }

    /// <summary>The refusal of a backup that the declared key hasn't signed; null for any other backup.</summary>
    /// <param name="location">The backup's folder in messages.</param>
    public Diagnostic? SignatureRefusal(string location) => SignatureFault switch
    {
        SignatureFault.Missing => BackupErrors.NotSigned.At(
            location, $"Backup {Id} isn't signed, although an encryption key is declared."),
        SignatureFault.Wrong => BackupErrors.WrongKey.At(
            location, $"The signature of backup {Id} doesn't match.",
            cause: "It was signed with another key, or somebody has changed its manifest."),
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
}
