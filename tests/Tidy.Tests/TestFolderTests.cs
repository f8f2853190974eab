namespace Tidy.Tests;

/// <summary>Tests are where their code is, so that <c>redisinfra test FEATURE</c> finds them.</summary>
public class TestFolderTests
{
    /// <summary>Helpers, and the subjects that have no folder in the production code.</summary>
    private static readonly string[] s_exceptions =
        ["Bench", "Clients", "Examples", "Harness", "Packages", "Reliability", "Runner", "Upgrades", "Walk"];

    [Fact]
    public void FirstFolder_OfATestProject_HasTheNameOfAProductionFolder()
    {
        var productionFolders = SourceTree.CSharp.In("components", "infra", "stacks")
            .SelectMany(file => file.Path.Split('/').SkipLast(1));
        var allowed = productionFolders.Concat(s_exceptions).ToHashSet();

        var misnamed =
            from file in SourceTree.CSharp.In("tests")
            let parts = file.Path.Split('/')
            where parts is [_, var project, var folder, _, ..]
                && project.EndsWith(".Tests", StringComparison.Ordinal)
                && !allowed.Contains(folder)
            select $"{string.Join('/', parts[..3])}: name it after the folder of the code that it tests";

        Findings.None(misnamed.Distinct());
    }
}
