using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests.Packages;

[Trait("Category", "Default")]
public class OfficialPackagesTests
{
    /// <summary>It restores nothing, because many machines can't get these packages.</summary>
    [Theory]
    [InlineData("stacks/RedisInfra.Stacks", "Pulumi", "Pulumi.Kubernetes", "Pulumi.Random")]
    [InlineData("components/RedisInfra.Components", "Pulumi", "Pulumi.Kubernetes", "Pulumi.Random")]
    [InlineData("infra/RedisInfra.Provider", "Pulumi")]
    [InlineData("infra/RedisInfra.Cli")]
    public async Task Project_ForTheOfficialPackages_HasThemAndNoStandIn(
        string folder, params string[] packages)
    {
        var project = Directory.GetFiles(Path.Combine(Repository.Root, folder), "*.csproj").Single();
        var lines = new List<string>();
        var exit = await Child.RunAsync(
            DotNet.Program,
            ["msbuild", project, "-p:PulumiSdk=official", "-getItem:PackageReference,ProjectReference"],
            lines.Add, CancellationToken.None);
        Assert.True(exit == ExitCodes.Done, string.Join('\n', lines));

        var items = JsonNode.Parse(string.Concat(lines))!["Items"]!;
        Assert.Equal(packages, Names("PackageReference").Where(name => name.StartsWith("Pulumi")).Order());
        Assert.DoesNotContain(Names("ProjectReference"), name => name.Contains("stand-ins"));

        IEnumerable<string> Names(string kind) => items[kind]!.AsArray().Select(item => (string)item!["Identity"]!);
    }
}
