using System.Runtime.Versioning;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Deploy;

/// <summary>The whole command line as a process of its own, where no Kubernetes answers.</summary>
[Trait("Category", "Default")]
public sealed class ExitCodeTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-cli-").FullName;
    private string? _path = Environment.GetEnvironmentVariable("PATH");

    public ExitCodeTests()
    {
        File.WriteAllText(Path.Combine(_folder, "Pulumi.yaml"), "name: redis-infra\nruntime: dotnet\nmain: .\n");
        File.WriteAllText(Path.Combine(_folder, "closed"), ClosedCluster.Kubeconfig);
        Write(shards: "3");
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Preview_OnlyStackFiles_Exits0AndLeavesThemAsTheyAre()
    {
        var before = Files();

        var (exit, text) = await RunAsync("preview");

        Assert.True(exit == 0, text);
        Assert.Matches("(?s)Effects: .*Cost and capacity.*Changes:", text);
        Assert.Matches(@"-dev create\n    \+ RedisCluster orders create: \d+ resources\nResources", text);
        Assert.Equal(before, Files());

        string[] Files() => [.. Directory.GetFiles(_folder).Order().Select(File.ReadAllText)];
    }

    [Fact]
    public async Task Preview_ChangesAreNotExpected_Exits1()
    {
        var (exit, text) = await RunAsync("preview", "--expect-no-changes");

        Assert.True(exit == ExitCodes.Failed, $"exit code {exit}:\n{text}");
        Assert.Contains("no changes were expected", text);
    }

    [Fact]
    public async Task Up_FailOnWithoutAPreview_Exits2()
    {
        var (exit, text) = await RunAsync("up", "--yes", "--skip-preview", "--fail-on", "data-loss");

        Assert.Equal(ExitCodes.Refused, exit);
        Assert.Contains("RI6031", text);
    }

    [Fact]
    public async Task Status_UnknownDeployment_Exits2()
    {
        Assert.Equal(0, (await RunAsync("config", "set", "note", "creates the stack")).Exit);

        var (exit, text) = await RunAsync("status", "cache");

        Assert.Equal(ExitCodes.Refused, exit);
        Assert.Contains("has no deployment \"cache\"", text);
    }

    /// <summary>An outdated CLI says so once a day.</summary>
    [Fact]
    [SupportedOSPlatform("linux")]
    public async Task Status_CliThatWarns_ReadsItsOutputAlone()
    {
        await WrapPulumiAsync("echo 'warning: a new version' >&2");

        Assert.Equal(0, (await RunAsync("config", "set", "--", "note", "-@1")).Exit);
        Assert.Contains("-@1", (await RunAsync("config", "get", "note")).Output.Split('\n'));
        var (exit, text) = await RunAsync("status", "--json");

        Assert.True(exit == 0, text);
    }

    /// <summary>Since version 3.229, Pulumi takes no lock for a preview. The other run ends before an import.</summary>
    [Fact]
    [SupportedOSPlatform("linux")]
    public async Task Destroy_PendingOperationOfARunOnAnotherMachine_ImportsNoOlderState()
    {
        await SetStateAsync("""
            "resources": [{ "urn": "urn:pulumi:dev::redis-infra::pulumi:pulumi:Stack::redis-infra-dev",
              "type": "pulumi:pulumi:Stack" }],
            "pending_operations": [{ "type": "creating", "resource": {
              "urn": "urn:pulumi:dev::redis-infra::random:index/randomPassword:RandomPassword::a",
              "type": "random:index/randomPassword:RandomPassword", "custom": true } }]
            """);
        var locks = Directory.CreateDirectory(Path.Combine(_folder, ".pulumi/locks/organization/redis-infra/dev"));
        await File.WriteAllTextAsync(
            Path.Combine(locks.FullName, "a.json"),
            """{ "pid": 12, "username": "ann", "hostname": "agent-7", "timestamp": "2026-12-26T03:00:00Z" }""");
        await WrapPulumiAsync($"""case "$*" in *--preview-only*) exit ;; *"stack import"*) rm -r '{locks}' ;; esac""");

        var (exit, text) = await RunAsync("destroy", "--yes", "--skip-preview");

        Assert.True(exit == ExitCodes.Refused, $"exit code {exit}:\n{text}");
        Assert.Matches("RI5002.*ann on agent-7", text);
    }

    /// <summary>The stack files of this repository, which users copy.</summary>
    [Theory]
    [Trait("Category", "Slow")]
    [InlineData("dev")]
    [InlineData("staging")]
    [InlineData("prod")]
    public async Task Preview_AStackOfTheRepository_Exits0(string stack)
    {
        var name = $"Pulumi.{stack}.yaml";
        var text = await File.ReadAllTextAsync(Path.Combine(Repository.Root, name));
        await File.WriteAllTextAsync(Path.Combine(_folder, name), text.Replace($"context: {stack}", "context: closed")
            .Replace("config:\n", $"config:\n  kubernetes:kubeconfig: {Path.Combine(_folder, "closed")}\n"));

        var (exit, output) = await RunAsync("preview", "--stack", stack);

        Assert.True(exit == 0, output);
        Assert.Contains("Effects: no data moves", output);
    }

    [Theory]
    [InlineData("2", "RI2003")]
    [InlineData("three", "RI1102")]
    [InlineData("[", "RI1003")]
    public async Task Preview_AStackFileThatCannotBe_Exits2AndSaysWhy(string shards, string code)
    {
        Write(shards);

        var (exit, text) = await RunAsync("preview", "--stack", "dev");

        Assert.True(exit == ExitCodes.Refused, $"exit code {exit}:\n{text}");
        Assert.Contains($"error: {code} ", text);
        Assert.DoesNotContain("namespace", text);
    }

    [Fact]
    public async Task Preview_UnknownStack_Exits2AndNamesTheOneThatWasMeant()
    {
        var (exit, text) = await RunAsync("preview", "--stack", "dve");

        Assert.True(exit == ExitCodes.Refused, $"exit code {exit}:\n{text}");
        Assert.Contains("error: RI6025 stack \"dve\"", text);
        Assert.Contains("Did you mean \"dev\"?", text);
    }

    [Fact]
    public async Task StackOutput_OnlyStackIsNotSelected_FindsIt()
    {
        Assert.Equal(0, (await RunAsync("config", "set", "note", "1")).Exit);

        Assert.Equal((0, "{}"), await RunAsync("stack", "output", "--json"));
    }

    [Fact]
    public async Task Preview_UnknownFlag_Exits2() =>
        Assert.Equal(ExitCodes.Refused, (await RunAsync("preview", "--stack", "dev", "--no-such-flag")).Exit);

    /// <summary>Writes the backend's own file, because an import would drop pending operations.</summary>
    private async Task SetStateAsync(string deployment)
    {
        Assert.Equal(0, (await RunAsync("config", "set", "note", "creates the stack")).Exit);
        var checkpoint = Path.Combine(_folder, ".pulumi/stacks/redis-infra/dev.json");
        var state = JsonNode.Parse(await File.ReadAllTextAsync(checkpoint))!;
        state["checkpoint"]!["latest"] = JsonNode.Parse($"{{ {deployment} }}");
        await File.WriteAllTextAsync(checkpoint, state.ToJsonString());
    }

    /// <summary>Puts a pulumi on the PATH that runs a line of shell before it becomes the real one.</summary>
    [SupportedOSPlatform("linux")]
    private async Task WrapPulumiAsync(string line)
    {
        var tool = PulumiSdk.Current.Cli;
        var real = (await ToolInstaller.Create(Console.WriteLine).FindAsync(tool, CancellationToken.None)).Single();
        var cli = Path.Combine(_folder, "pulumi");
        await File.WriteAllTextAsync(cli, $"#!/bin/sh\n{line}\nexec '{real}' \"$@\"\n");
        File.SetUnixFileMode(cli, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        if (tool.Companion is { } host)
            File.CreateSymbolicLink(Path.Combine(_folder, host), Path.Combine(Path.GetDirectoryName(real)!, host));
        _path = $"{_folder}:{_path}";
    }

    private void Write(string shards) => File.WriteAllText(Path.Combine(_folder, "Pulumi.dev.yaml"), $$"""
        config:
          kubernetes:kubeconfig: {{Path.Combine(_folder, "closed")}}
          redis-infra:redis:
            orders:
              topology: cluster
              shards: {{shards}}
              replicasPerShard: 1
              storage: { claims: { size: 1Gi } }
        """ + "\n");

    private Task<(int Exit, string Output)> RunAsync(string verb, params string[] more) => CommandLine.RunAsync(
        Path.GetTempPath(),
        [
            "PULUMI_CONFIG_PASSPHRASE=test", $"PULUMI_BACKEND_URL=file://{_folder}", $"PATH={_path}",
            "PULUMI_K8S_DELETE_UNREACHABLE=true",
            .. CommandLine.RedisInfra, verb, "--cwd", _folder, .. more,
        ]);
}
