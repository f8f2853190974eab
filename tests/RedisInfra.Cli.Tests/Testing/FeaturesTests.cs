using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;
using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Testing;

/// <summary>The main tests and the features together are all tests. The table is in Features.cs.</summary>
public class FeaturesTests
{
    [Fact]
    public void Folder_Always_IsNamedOnce()
    {
        var folders = Features.All.SelectMany(feature => feature.Folders).Concat(Features.SharedFolders).ToList();
        Assert.Equal(folders.Distinct(), folders);
    }

    [Fact]
    public void Suites_Together_HaveEveryTestProjectOnce()
    {
        var all = Directory
            .EnumerateFiles(Path.Combine(Repository.Root, "tests"), "*.Tests.csproj", SearchOption.AllDirectories)
            .Select(Path.GetDirectoryName);
        Suite[] suites = [Suite.Unit, Suite.Redis, Suite.Lab];

        Assert.Equal(all.Order(), suites.SelectMany(suite => suite.FindProjects(Repository.Root)).Order());
    }

    [Fact]
    public void TestWithServers_Always_IsInAFeatureOrAMainTestOrASoakTest()
    {
        var files = Sources(Suite.Redis.FindProjects(Repository.Root).Concat(Suite.Lab.FindProjects(Repository.Root)));

        AssertAllInFeatures(files.Where(file =>
        {
            var text = File.ReadAllText(file);
            var hasTests = Regex.IsMatch(text, @"^ +\[\w*(Fact|Theory)\b", RegexOptions.Multiline);
            var classRunsElsewhere =
                Regex.IsMatch(text, @"^\[Trait\(""Category"", ""(Default|Soak)""", RegexOptions.Multiline);
            return hasTests && !classRunsElsewhere;
        }));
    }

    [Fact]
    public void SlowUnitTest_Always_IsInAFeature() => AssertAllInFeatures(
        Sources(Suite.Unit.FindProjects(Repository.Root))
            .Where(file => File.ReadAllText(file).Contains("[Trait(\"Category\", \"Slow\")]")));

    [Fact]
    public void ProductFolder_Always_IsInAFeatureOrShared()
    {
        string[] product = ["components", "infra", "stacks"];
        var unknown = Sources(product.Select(folder => Path.Combine(Repository.Root, folder)))
            .Where(file => !Directory.EnumerateFiles(Path.GetDirectoryName(file)!, "*.csproj").Any())
            .Select(file => Path.GetRelativePath(Repository.Root, file))
            .Where(path => Features.FindForFile(path) is null)
            .Where(path => !path.Split('/').Intersect(Features.SharedFolders).Any());

        Assert.Empty(unknown.Select(Path.GetDirectoryName).Distinct());
    }

    [Fact]
    public void NightlyWorkflow_Always_RunsEveryFeature()
    {
        var workflow = File.ReadAllLines(Path.Combine(Repository.Root, ".github", "workflows", "nightly.yml"));

        Assert.All(Features.All, feature => Assert.Contains($"- {feature.Name}", workflow.Select(line => line.Trim())));
    }

    [Theory]
    [InlineData("infra/RedisInfra.Agent/Cluster/Planning/StartPlanner.cs", "cluster")]
    [InlineData("infra/RedisInfra.Model/Cluster/Migration/Plan.cs", "scaling")]
    [InlineData("infra/RedisInfra.Agent/Program.cs", "agents")]
    [InlineData("infra/RedisInfra.Agent/Backups/Store.cs", "backups")]
    [InlineData("tests/Redis.Tests/SentinelSets/MemberTests.cs", "sentinel")]
    [InlineData("infra/RedisInfra.Provider/Shared/Resource.cs", null)]
    [InlineData("docs/how-to/backups.md", null)]
    public void FindForFile_Always_TakesTheInnermostFolderOfAFeature(string path, string? feature) =>
        Assert.Equal(feature, Features.FindForFile(path)?.Name);

    /// <summary>By the namespace, because the filters of the runner go by that.</summary>
    private static void AssertAllInFeatures(IEnumerable<string> files)
    {
        var namespaces = files.Select(file =>
            Regex.Match(File.ReadAllText(file), "^namespace (.+);", RegexOptions.Multiline).Groups[1].Value).ToList();

        Assert.NotEmpty(namespaces);
        Assert.DoesNotContain(namespaces, name => Features.FindForTest($"{name}.") is null);
    }

    private static IEnumerable<string> Sources(IEnumerable<string> folders) => folders
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories))
        .Where(file => !Path.GetRelativePath(Repository.Root, file).Split('/').Contains("obj"));
}
