using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>
/// Ends holds that the manifest in the same folder lists. A hold lasts as long as any manifest lists it without a
/// release, so deleting or damaging this file can only bring a hold back.
/// </summary>
/// <param name="Backups">The ids of the released backups.</param>
public sealed record BackupRelease(IReadOnlyList<string> Backups) : IDocument
{
    /// <summary>Its name in the folder of a witness.</summary>
    public const string FileName = "release.json";
}
