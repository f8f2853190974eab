namespace RedisInfra.Model.Backups;

/// <summary>The result of the latest test restore of a backup. It is stored beside the manifest.</summary>
/// <param name="Time">When it ended.</param>
/// <param name="HasPassed">Whether all files were intact, could be loaded, and had their keys.</param>
/// <param name="Summary">What was loaded, or what is wrong.</param>
public sealed record RestoreTest(DateTimeOffset Time, bool HasPassed, string Summary)
{
    /// <summary>Its name in the folder of its backup.</summary>
    public const string FileName = "test.json";
}
