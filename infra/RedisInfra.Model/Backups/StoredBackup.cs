using System.Globalization;

namespace RedisInfra.Model.Backups;

/// <summary>A folder in the target that has the name of a backup.</summary>
/// <param name="Id">Its name, such as 20261225T180000Z-3f9a1c. Ids sort by time.</param>
/// <param name="Manifest">Null if it has none, or if <see cref="IsUnreadable"/>.</param>
/// <param name="Test">Null if it was never tested, or if <see cref="IsUnreadable"/>.</param>
public sealed record StoredBackup(string Id, BackupManifest? Manifest, RestoreTest? Test = null)
{
    private const string TimeFormat = "yyyyMMdd'T'HHmmss'Z'";
    private const int RandomDigits = 6;

    /// <summary>Whether its manifest or its test exists, but is damaged or from a newer RedisInfra.</summary>
    public bool IsUnreadable { get; init; }

    /// <summary>The id of a new backup. The random part keeps two Jobs of the same second apart.</summary>
    public static string NewId(DateTimeOffset time, Guid random) =>
        $"{time.UtcDateTime.ToString(TimeFormat, CultureInfo.InvariantCulture)}-{$"{random:N}"[..RandomDigits]}";

    /// <summary>The time in an id; null for any other name.</summary>
    public static DateTimeOffset? TimeOf(string id) =>
        id.Split('-') is [var text, { Length: RandomDigits } random] && random.All(char.IsAsciiHexDigitLower)
        && DateTimeOffset.TryParseExact(
            text, TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time : null;
}
