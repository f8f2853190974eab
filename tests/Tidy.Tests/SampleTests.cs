using RedisInfra.Tests;

namespace Tidy.Tests;

/// <summary>A recorded sample stands for what users have stored, and nobody can rewrite that.</summary>
public class SampleTests
{
    private const string NoFile = "0000000000000000000000000000000000000000";

    private static readonly string[] s_samples =
    [
        "tests/Shared/Upgrades/*/*", "tests/RedisInfra.Provider.Tests/Documents/Samples",
        "tests/RedisInfra.Components.Tests/Samples", "tests/Redis.Tests/Backups/Stored",
    ];

    /// <summary>A shallow clone only checks the commits that it has.</summary>
    [CloneFact]
    public async Task Sample_SinceTheBaseline_IsUnchanged()
    {
        string[] options = ["--raw", "--no-abbrev", "--no-renames", "HEAD", "--", .. s_samples];
        var committed = await Baseline.GitAsync(
            ["log", "--reverse", "--format=", "--ignore-missing", $"^{Baseline.Commit}", .. options]);
        var uncommitted = await Baseline.GitAsync(["diff", .. options]);

        // A line is ":OLD-MODE NEW-MODE OLD-CONTENT NEW-CONTENT STATUS\tPATH".
        Findings.None(
            from line in $"{committed}\n{uncommitted}".Split('\n', StringSplitOptions.RemoveEmptyEntries)
            group line.Split(' ') by line.Split('\t')[1] into changes
            let first = changes.First()
            let recorded = first[2] == NoFile ? first[3] : first[2]
            where changes.Last()[3] != recorded
            select $"{changes.Key}: restore this sample, and record a new one for a new format");
    }

    [CloneFact]
    public Task Samples_Always_AreWhereThisTestLooks() =>
        Assert.AllAsync(s_samples, async path => Assert.NotEmpty(await Baseline.GitAsync("ls-files", path)));

    private sealed class CloneFactAttribute : FactAttribute
    {
        public CloneFactAttribute() => Skip = Path.Exists(Path.Combine(Baseline.Root, ".git"))
            ? ProgramFactAttribute.SkipReason("git")
            : "This copy of the repository has no git history.";
    }
}
