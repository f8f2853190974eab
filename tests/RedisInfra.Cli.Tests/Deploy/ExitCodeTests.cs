using System.Runtime.Versioning;
using RedisInfra.Cli.Common;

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
        var cli = Path.Combine(_folder, "pulumi");
        var real = await PulumiInstall.FindAsync(Console.WriteLine, CancellationToken.None);
        await File.WriteAllTextAsync(cli, $"#!/bin/sh\necho 'warning: a new version' >&2\nexec '{real}' \"$@\"\n");
        File.SetUnixFileMode(cli, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        _path = $"{_folder}:{_path}";

        Assert.Equal(0, (await RunAsync("config", "set", "--", "note", "-@1")).Exit);
        Assert.Contains("-@1", (await RunAsync("config", "get", "note")).Output.Split('\n'));
        var (exit, text) = await RunAsync("status", "--json");

        Assert.True(exit == 0, text);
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
            .. CommandLine.RedisInfra, verb, "--cwd", _folder, .. more,
        ]);
}
