using System.Text.RegularExpressions;
using YamlDotNet.RepresentationModel;

namespace Tidy.Tests;

/// <summary>The workflows of GitHub, which nothing here can run.</summary>
public partial class WorkflowTests
{
    private static readonly string[] s_contexts =
        ["github", "inputs", "matrix", "needs", "runner", "secrets", "steps", "vars"];

    private static IEnumerable<SourceFile> Workflows =>
        SourceTree.Files.Where(file => file.Path.StartsWith(".github/", StringComparison.Ordinal));

    /// <summary>An expression inside a script could run what somebody wrote into the title of a pull request.</summary>
    [Fact]
    public void Workflow_Always_CanBeReadAndHasNoExpressionInAScript() => Findings.None(
        from file in Workflows
        from script in Scripts(Read(file))
        where script.Contains("${{")
        select $"{file.Path}: {script.Split('\n')[0]}");

    [Fact]
    public void Expression_Always_HasAKnownContext() => Findings.None(
        from file in Workflows
        from Match match in Expression().Matches(file.Text)
        where !s_contexts.Contains(match.Groups[1].Value)
        select $"{file.Path}: {match.Value}");

    /// <summary>Who copies the workflows has to set these.</summary>
    [Fact]
    public void Setting_Always_IsInTheGuide() => Findings.None(
        from file in Workflows
        let page = Path.GetFileName(file.Path) == "release.yml" ? "docs/release.md" : "docs/how-to/pull-requests.md"
        let guide = SourceTree.Files.Single(candidate => candidate.Path == page).Text
        from Match match in Setting().Matches(file.Text)
        where !guide.Contains($"`{match.Groups[1].Value}`")
        select $"{file.Path}: {match.Value} isn't in {page}");

    [Fact]
    public void Job_Always_DeclaresItsPermissions() =>
        Findings.None(Jobs.Where(job => !job.Node.Children.ContainsKey("permissions")).Select(job => job.Name));

    /// <summary>Whoever can push a branch can read a secret that no environment protects.</summary>
    [Fact]
    public void Job_WithASecret_HasAnEnvironment() => Findings.None(
        from job in Jobs
        where Has(job.Node, "secrets.") && !job.Node.Children.ContainsKey("environment")
        select job.Name);

    [Fact]
    public void Job_ThatMayWrite_ChecksOutNoCode() => Findings.None(
        from job in Jobs
        where Has(job.Node["permissions"], "write") && Has(job.Node, "actions/checkout")
        select job.Name);

    [Theory]
    [InlineData("publish", "test")]
    [InlineData("publish", "smoke")]
    [InlineData("smoke", "build")]
    public void Release_Always_WaitsForTheTests(string name, string needed) =>
        Assert.True(Has(Jobs.Single(job => job.Name == $"release.yml: {name}").Node["needs"], needed));

    private static IEnumerable<(string Name, YamlMappingNode Node)> Jobs =>
        from file in Workflows.In(".github/workflows")
        from job in ((YamlMappingNode)Read(file)["jobs"]).Children
        select ($"{Path.GetFileName(file.Path)}: {job.Key}", (YamlMappingNode)job.Value);

    private static bool Has(YamlNode node, string text) =>
        node.AllNodes.OfType<YamlScalarNode>().Any(scalar => scalar.ToString().Contains(text));

    private static YamlNode Read(SourceFile file)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(file.Text));
        return Assert.Single(yaml.Documents).RootNode;
    }

    private static IEnumerable<string> Scripts(YamlNode node) =>
        from map in node.AllNodes.OfType<YamlMappingNode>()
        from pair in map.Children
        where pair.Key.ToString() == "run"
        select pair.Value.ToString();

    [GeneratedRegex(@"\$\{\{ (\w+)\.[^}]* \}\}")]
    private static partial Regex Expression();

    [GeneratedRegex(@"\b(?:secrets|vars)\.(\w+)")]
    private static partial Regex Setting();
}
