using System.Diagnostics;
using System.Runtime.Versioning;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests;

/// <summary>The launcher. Its dotnet is a script, which has the official Pulumi if the file "online" exists.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class LauncherTests : IDisposable
{
    private const string DotNet = """
        root=${0%/*}
        case $1 in
          --version) ;;
          publish)
            echo "${2##*/} $PulumiSdk" >> "$root/builds"
            if [ "$PulumiSdk" = official ] && [ ! -e "$root/online" ]; then
              echo 'a.csproj : error NU1101: Unable to find package Pulumi. No packages exist [a.csproj]'
              exit 1
            fi
            mkdir -p "$6"
            touch "$6"/{redisinfra,Runner,Bench,pulumi-stand-ins,RedisInfra.Stacks}.dll
            echo "a -> $6/" ;;
          *)
            if [ "${2:-}" = choose-sdk ]; then
              [ ! -e "$root/tampered" ] || exit 2
              [ -e "$root/online" ] && echo official && exit
              echo 'falling back' >&2 && echo stand-ins && exit
            fi
            printf %s "$REDISINFRA_CHECKED" > "$root/checked"
            printf %s "${PulumiSdk:-}" > "$root/sdk"
            echo "ran ${1##*/} ${*:2}" ;;
        esac
        """;

    private const string StandIns = "stand-ins";
    private const UnixFileMode Executable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private static readonly string[] s_firstCommand = ["up", "--stack", "dev", "--yes"];

    private static readonly string[] s_folders =
    [
        "components", "infra/RedisInfra.Cli", "infra/RedisInfra.Cli.Common", "stacks", "tests/Bench", "tests/Runner",
        "tests/Shared", "infra/lab", ".kube",
    ];

    private readonly string _root = Directory.CreateTempSubdirectory("redisinfra-launcher-").FullName;
    private string _launcher = "redisinfra";
    private string _checked = "";

    public LauncherTests()
    {
        foreach (var folder in s_folders)
            Directory.CreateDirectory(Path.Combine(_root, folder));
        foreach (var file in (string[])["redisinfra", "Directory.Build.props", "global.json"])
            File.Copy(Path.Combine(Repository.Root, file), Path.Combine(_root, file));
        Install("dotnet", DotNet);
        foreach (var notOnMacOs in (string[])["flock", "realpath"])
            Install(notOnMacOs, "exit 127");
        Install("infra/lab/check.sh", "echo 'The system is Darwin.' >&2; exit 3");
        Install("infra/lab/status.sh", "exit 1");
    }

    private string[] Builds => File.ReadAllLines(Path.Combine(_root, "builds"));

    [Fact]
    public async Task Launcher_SourcesChange_BuildsAgain()
    {
        const string Building = "redisinfra: building RedisInfra.Cli (new or changed sources)\n";
        Assert.Equal((0, "ran redisinfra.dll status\n", Building), await RunAsync(StandIns, "status"));
        Assert.Equal((0, "ran redisinfra.dll status\n", ""), await RunAsync(StandIns, "status"));

        await File.WriteAllTextAsync(Path.Combine(_root, "stacks", "New.cs"), "");
        Assert.Equal(Building, (await RunAsync(StandIns, "status")).Errors);
        Assert.Equal(2, Builds.Length);
    }

    [Theory]
    [InlineData("infra/RedisInfra.Cli", 1)]
    [InlineData("tests/Runner", 2)]
    public async Task Launcher_StartedByACommand_OnlyTrustsTheBuildThatThisCommandChecked(string project, int builds)
    {
        await RunAsync(StandIns, "status");
        await File.WriteAllTextAsync(Path.Combine(_root, "stacks", "New.cs"), "");
        _checked = File.ReadAllText(Path.Combine(_root, "checked")).Replace("infra/RedisInfra.Cli", project);

        await RunAsync(StandIns, "status");

        Assert.Equal(builds, Builds.Length);
    }

    [Fact]
    public async Task Launcher_OfficialPulumiIsAvailable_DeploysWithItAndTestsWithTheStandIns()
    {
        Install("online");

        await RunAsync(sdk: "", "preview");
        Assert.Equal("", File.ReadAllText(Path.Combine(_root, "sdk")));
        await RunAsync(sdk: "", "test");
        Assert.Equal(StandIns, File.ReadAllText(Path.Combine(_root, "sdk")));
        await RunAsync(StandIns, "preview");

        Assert.Equal((0, "ran redisinfra.dll preview\n", ""), await RunAsync(sdk: "", "preview"));
        Assert.Equal(["Runner stand-ins", "RedisInfra.Cli official", "RedisInfra.Cli stand-ins"], Builds);
    }

    [Fact]
    public async Task Launcher_AfterAFallback_TriesAgainOnlyForACommandThatDeploys()
    {
        await RunAsync(sdk: "", "status");
        Assert.Equal("falling back\n", (await RunAsync(sdk: "", "preview")).Errors);

        Install("online");
        Assert.Equal("", (await RunAsync(sdk: "", "status")).Errors);
        await RunAsync(sdk: "", "preview");

        Assert.Equal(["Runner stand-ins", "RedisInfra.Cli stand-ins", "RedisInfra.Cli official"], Builds);
    }

    [Fact]
    public async Task Launcher_TheChoiceIsRefused_RunsNothing()
    {
        await RunAsync(sdk: "", "preview");
        Install("tampered");

        Assert.Equal((ExitCodes.Refused, "", ""), await RunAsync(sdk: "", "preview"));
    }

    [Fact]
    public async Task Launcher_OfficialPackagesAreAskedFor_NeverFallsBack()
    {
        var run = await RunAsync("official", "status");

        Assert.Equal((1, ""), (run.Exit, run.Output));
        Assert.Equal(["RedisInfra.Cli official"], Builds);
        Assert.Contains("RI6011", run.Errors);
    }

    [Theory]
    [InlineData("pulumi-language-dotnet", "pulumi-stand-ins.dll dotnet test")]
    [InlineData("pulumi-resource-kubernetes", "pulumi-stand-ins.dll kubernetes test")]
    [InlineData("redisinfra-stacks", "RedisInfra.Stacks.dll test")]
    public async Task Launcher_ThroughALink_StartsTheProgramOfThatName(string link, string ran)
    {
        _launcher = File.CreateSymbolicLink(Path.Combine(_root, link), "redisinfra").Name;

        Assert.Equal($"ran {ran}\n", (await RunAsync(StandIns, "test")).Output);
    }

    [Theory]
    [InlineData("Runner.dll", "test", "unit")]
    [InlineData("Runner.dll", "-C", "bench", "lab", "status")]
    [InlineData("Bench.dll", "--cwd=lab", "bench")]
    [InlineData("redisinfra.dll", "config", "get", "test")]
    [InlineData("redisinfra.dll", "--help")]
    public async Task Launcher_ACommand_StartsTheProgramThatHasIt(string program, params string[] arguments)
    {
        var run = await RunAsync(sdk: "", arguments);
        Assert.Equal($"ran {program} {string.Join(' ', arguments)}\n", run.Output);
    }

    [Fact]
    public async Task Launcher_SeveralAtOnce_BuildOnce()
    {
        var runs = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => RunAsync(sdk: "", "status")));

        Assert.All(runs, run => Assert.Equal("ran redisinfra.dll status\n", run.Output));
        Assert.Equal(["Runner stand-ins", "RedisInfra.Cli stand-ins"], Builds);
    }

    [Fact]
    public async Task Launcher_AfterAKilledBuild_TakesItsLock()
    {
        var folder = Directory.CreateDirectory(Path.Combine(_root, "infra/RedisInfra.Cli/obj"));
        File.CreateSymbolicLink(Path.Combine(folder.FullName, "launcher.pid"), $"{int.MaxValue}");

        Assert.Equal(0, (await RunAsync(sdk: "", "status")).Exit);
    }

    [Theory]
    [InlineData("README.md", "", true)]
    [InlineData(".kube/config", "current-context: \"\"", true)]
    [InlineData(".kube/config", "current-context: kind-kind", false)]
    [InlineData("Pulumi.dev.yaml", "config: { kubernetes:kubeconfig: mine }", false)]
    public async Task FirstCommand_WhereNoLabCanRun_OnlyBuildsIfAClusterIsNamed(string file, string text, bool stops)
    {
        await File.WriteAllTextAsync(Path.Combine(_root, file), text);

        var run = await RunAsync(sdk: "", s_firstCommand);

        Assert.Equal(stops ? ExitCodes.Refused : ExitCodes.Done, run.Exit);
        Assert.Equal(stops, run.Errors.Contains("kind create cluster"));
        Assert.Equal(stops, !File.Exists(Path.Combine(_root, "builds")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task FirstCommand_WithoutACluster_StartsTheLabOnlyWithYes(bool yes)
    {
        Install("infra/lab/check.sh", "exit 0");

        var run = await RunAsync(sdk: "", yes ? s_firstCommand : s_firstCommand[..^1]);

        Assert.Equal(yes, run.Errors.Contains("ran Runner.dll lab up"));
        Assert.StartsWith("ran redisinfra.dll up", run.Output);
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private void Install(string program, string script = "")
    {
        File.WriteAllText(Path.Combine(_root, program), $"#!/bin/bash\n{script}");
        File.SetUnixFileMode(Path.Combine(_root, program), Executable);
    }

    private async Task<(int Exit, string Output, string Errors)> RunAsync(string sdk, params string[] arguments)
    {
        var start = new ProcessStartInfo(Path.Combine(_root, _launcher), arguments)
        {
            WorkingDirectory = _root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["PATH"] = $"{_root}:{Environment.GetEnvironmentVariable("PATH")}",
                ["HOME"] = _root,
                ["KUBECONFIG"] = "",
                ["KUBERNETES_SERVICE_HOST"] = "",
                ["PulumiSdk"] = sdk,
                ["REDISINFRA_CHECKED"] = _checked,
            },
        };
        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync();
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return (process.ExitCode, output, await errors);
    }
}
