using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>
/// The result of the latest test restore that has found out something about a backup: see
/// the agent's <c>TestFailure</c>.
/// It is stored beside the manifest.
/// </summary>
/// <param name="Time">When it ended.</param>
/// <param name="HasPassed">True if all files were restored; false if a file is damaged.</param>
/// <param name="Summary">What was restored, or what is wrong.</param>
public sealed record RestoreTest(DateTimeOffset Time, bool HasPassed, string Summary) : IDocument
{
    /// <summary>Its name in the folder of its backup.</summary>
    public const string FileName = "test.json";
}
