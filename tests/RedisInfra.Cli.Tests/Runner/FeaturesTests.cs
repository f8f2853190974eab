using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;
using RedisInfra.Runner.Testing;

namespace RedisInfra.Cli.Tests.Runner;

/// <summary>The main tests and the features together are all tests.</summary>
public class FeaturesTests
{
    [Theory]
    [InlineData("cluster", true)]
    [InlineData("migration", true)]
    [InlineData("harness", false)]
    [InlineData("reliability", false)]
    public void Names_FolderAtAnyDepth_IsAFeatureUnlessItOnlyHasHelpersOrSoakTests(string folder, bool isFeature) =>
        Assert.Equal(isFeature, Features.Names.Contains(folder));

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
            var hasTests = Regex.IsMatch(text, @"^ +\[\w*(Fact|Theory|Step)\b", RegexOptions.Multiline);
            var classRunsElsewhere =
                Regex.IsMatch(text, @"^\[Trait\(""Category"", ""(Default|Soak)""", RegexOptions.Multiline);
            return hasTests && !classRunsElsewhere;
        }));
    }

    [Fact]
    public void SlowUnitTest_Always_IsInAFeature() => AssertAllInFeatures(
        Sources(Suite.Unit.FindProjects(Repository.Root))
            .Where(file => File.ReadAllText(file).Contains("[Trait(\"Category\", \"Slow\")]")));

    /// <summary>By the namespace, because the filters of the runner go by that.</summary>
    private static void AssertAllInFeatures(IEnumerable<string> files)
    {
        var namespaces = files.Select(file =>
            Regex.Match(File.ReadAllText(file), "^namespace (.+);", RegexOptions.Multiline).Groups[1].Value).ToList();

        Assert.NotEmpty(namespaces);
        Assert.All(namespaces, name => Assert.Contains(Features.FindForClass($"{name}.AnyTests"), Features.Names));
    }

    private static IEnumerable<string> Sources(IEnumerable<string> folders) => folders
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories))
        .Where(file => !Path.GetRelativePath(Repository.Root, file).Split('/').Contains("obj"));
}
