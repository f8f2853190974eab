using System.Text.RegularExpressions;
using RedisInfra.Components;

namespace RedisInfra.Stacks.Tests;

/// <summary>The headers of the example stacks agree with their files and with the documentation.</summary>
public sealed partial class ExampleStackTests
{
    private static readonly string s_root = Stack.TextFile("../../..");
    private static readonly string s_folder = Path.Combine(s_root, "examples/stacks");
    private static readonly string s_page = File.ReadAllText(Path.Combine(s_root, "docs/reference/example-stacks.md"));

    public static TheoryData<string> Names =>
        [.. Directory.GetFiles(s_folder, "Pulumi.*.yaml").Select(file => Path.GetFileName(file).Split('.')[1])];

    [Theory]
    [MemberData(nameof(Names))]
    public void Header_Always_HasTheCommandsOfTheDocumentation(string name)
    {
        var commands = Command().Matches(TextOf(name)).Select(match => match.Groups[1].Value).ToList();

        var options = $"--cwd examples/stacks --stack {name} --yes";
        Assert.Equal([$"./redisinfra up {options}", $"./redisinfra destroy {options}"], commands);
        Assert.All(commands, command => Assert.Contains($"\n{command.Replace(name, "NAME")}\n", s_page));
        Assert.Contains($"/Pulumi.{name}.yaml)", s_page);
    }

    /// <summary>Three examples and the stack dev have a deployment with the same name.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Deployment_Always_CreatesItsOwnNamespace(string name)
    {
        var deployment = Assert.Single(await Stack.ReadAsync(Stack.DeploymentsOf(TextOf(name))));

        var args = Assert.IsAssignableFrom<RedisInfraArgs>(deployment.Args);
        Assert.Equal(name, await Inputs.KnownAsync(args.Namespace));
        Assert.True(args.CreateNamespace);
        Assert.DoesNotContain(".example", TextOf(name));
    }

    [Theory]
    [InlineData("cluster-on-nfs")]
    [InlineData("standalone-on-nfs")]
    [InlineData("twemproxy-on-nfs")]
    [InlineData("zookeeper-on-nfs")]
    public void Header_OnNfs_PreparesTheExportAsTheDocumentationDoes(string name)
    {
        var preparation = Preparation().Match(TextOf(name));

        Assert.True(preparation.Success);
        Assert.Contains($"`{preparation.Value}`", s_page);
        Assert.Contains($"server: 10.250.0.2, path: {preparation.Groups["export"]},", TextOf(name));
    }

    private static string TextOf(string name) => File.ReadAllText(Path.Combine(s_folder, $"Pulumi.{name}.yaml"));

    [GeneratedRegex(@"^#   (\./redisinfra .*)$", RegexOptions.Multiline)]
    private static partial Regex Command();

    [GeneratedRegex(@"mkdir -p (?<folders>(?<export>/export/\w+)\S*) && chown 999:999 \k<folders>")]
    private static partial Regex Preparation();
}
