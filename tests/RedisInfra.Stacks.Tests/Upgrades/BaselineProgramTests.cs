using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;
using Pulumi;
using RedisInfra.Components;

namespace RedisInfra.Stacks.Tests.Upgrades;

/// <summary>What users have written for the baseline still compiles, and declares the same resources.</summary>
[Collection("PULUMI_CONFIG")]
[Trait("Category", "Default")]
public sealed class BaselineProgramTests
{
    /// <summary>Hides Pulumi's class, which would look for an engine.</summary>
    private const string Host = """
        static class Deployment
        {
            public static Task<int> RunAsync(Func<IDictionary<string, object?>> program)
            {
                program();
                return Task.FromResult(0);
            }
        }
        """;

    [Fact]
    public async Task CSharp_OfEveryPageAndClass_Compiles()
    {
        var blocks = (await RecordedPrograms.ReadAsync()).Where(block => block.Language == "csharp").ToList();
        var pages = blocks.FindAll(IsOfAPage);
        var classes = blocks.Except(pages).Where(block => !IsProgram(block)).Select(block => block.Code);

        Assert.NotEmpty(pages);
        DocumentedCode.Compiles(pages, ["global using Xunit;", .. classes]);
    }

    [Fact]
    public async Task StackFile_OfEveryPage_IsDeclared()
    {
        var files = (await RecordedPrograms.ReadAsync()).Where(IsOfAPage).Where(DocumentedCode.IsStackFile).ToList();

        Assert.NotEmpty(files);
        await Assert.AllAsync(files, async file => Assert.NotEmpty(await DeclareStackFileAsync(file)));
    }

    /// <summary>Pulumi deletes a resource whose URN is gone, even if another URN declares its object.</summary>
    [Fact]
    public async Task Urns_OfEveryExample_StayOrHaveAnAlias()
    {
        var examples = (await RecordedPrograms.ReadAsync()).Where(block => !IsOfAPage(block)).ToList();
        List<string> declared = [];
        foreach (var example in examples.Where(block => IsProgram(block) || DocumentedCode.IsStackFile(block)))
        {
            var urns = IsProgram(example) ? DeclareProgramAsync(example, examples) : DeclareStackFileAsync(example);
            declared.AddRange((await urns).Select(urn => $"{example.Page} {urn}".Replace("redisinfra:index:", "")));
        }

        await Baseline.RecordAsync("urns.txt", () => Task.FromResult<IEnumerable<string>>(declared));
        // The sample has the aliases, and with them the URNs of earlier baselines.
        Baseline.RequireRecorded(Baseline.PathOf("urns.txt"));
        var gone = File.ReadLines(Baseline.PathOf("urns.txt")).Except(declared).ToList();

        Assert.True(gone.Count == 0, $"An upgrade would delete these. Give each an alias:\n{string.Join('\n', gone)}");
    }

    /// <summary>The next baseline records that file.</summary>
    [Fact]
    public async Task Features_Always_DeclareEveryComponentAndResource()
    {
        var urns = await DeclareStackFileAsync(RecordedPrograms.Features);

        var types = typeof(RedisCluster).Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(Resource)) && !type.IsAbstract);
        Assert.DoesNotContain(types, type => !urns.Any(urn => urn.Contains($":{type.Name}::")));
    }

    [Fact]
    public async Task DeclaredUrns_ParentHasAnAlias_ItsChildrenKeepTheirUrns()
    {
        var before = await DeclaredUrns.ReadAsync(() => _ = new RedisStandalone("old", new()));

        Assert.Empty(before.Except(await MovedAsync(new Alias { Name = "old", NoParent = true })));
        Assert.Equal(before, before.Except(await MovedAsync(new Alias { Name = "old" })));

        static Task<List<string>> MovedAsync(Alias alias) => DeclaredUrns.ReadAsync(() => _ = new RedisStandalone(
            "new", new() { Name = "old" },
            new() { Parent = new ComponentResource("a:b:C", "c"), Aliases = { alias } }));
    }

    [Fact]
    public void Upgrade_StepsRenameAndRemove_ChangesWholeWords()
    {
        const string Steps = "| before | now |\n|---|---|\n| `Size` | `Capacity` |\n| `gone:` | Remove it. |\n";

        Assert.Equal("Capacity SizeLimit\n", RecordedPrograms.Upgrade("Size SizeLimit\n  gone: 1\n", Steps));
    }

    private static bool IsOfAPage(CodeBlock block) => Path.GetExtension(block.Page) == ".md";

    private static bool IsProgram(CodeBlock block) => Path.GetFileName(block.Page) == "Program.cs";

    private static async Task<List<string>> DeclareStackFileAsync(CodeBlock file)
    {
        var deployments = await DocumentedCode.ReadStackFileAsync(file);
        return await DeclaredUrns.ReadAsync(() => deployments.ToList().ForEach(deployment => deployment.Declare()));
    }

    /// <summary>Compiles a program, and runs it with the configuration of its stack dev.</summary>
    private static async Task<List<string>> DeclareProgramAsync(CodeBlock program, List<CodeBlock> examples)
    {
        using var assembly = new MemoryStream();
        var build = Compiler.Create(OutputKind.ConsoleApplication, DocumentedCode.Usings, Host, program.Code)
            .Emit(assembly);
        Assert.True(build.Success, $"{program.Page}:\n{string.Join('\n', build.Diagnostics)}");
        var main = Assembly.Load(assembly.ToArray()).EntryPoint!.CreateDelegate<Func<string[], int>>();

        var stack = examples.Find(file => file.Page == program.Page.Replace("Program.cs", "Pulumi.dev.yaml"));
        var config = JsonNode.Parse(Stack.JsonOf(stack?.Code ?? "config: {}"))!["config"]!.AsObject()
            .ToDictionary(setting => $"project:{setting.Key.Split(':')[^1]}", setting => $"{setting.Value}");
        Environment.SetEnvironmentVariable("PULUMI_CONFIG", JsonSerializer.Serialize(config));
        try
        {
            return await DeclaredUrns.ReadAsync(() => main([]));
        }
        finally
        {
            Environment.SetEnvironmentVariable("PULUMI_CONFIG", null);
        }
    }
}
