using System.Diagnostics;
using System.Runtime.Versioning;
using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests;

/// <summary>The launcher where Pulumi's packages can't be restored. Its dotnet is a script.</summary>
[SupportedOSPlatform("linux")]
public sealed class LauncherTests : IDisposable
{
    private const string DotNet = """
        #!/bin/bash
        root=${0%/*}
        case $1 in
          --version) ;;
          publish)
            echo >> "$root/builds"
            if [ "$PulumiSdk" = official ]; then
              echo 'a.csproj : error NU1101: Unable to find package Pulumi. No packages exist [a.csproj]'
              exit 1
            fi
            mkdir -p "$2/bin/publish"
            touch "$2"/bin/publish/{redisinfra,Runner,Bench,pulumi-stand-ins,RedisInfra.Stacks}.dll
            echo "a -> $2/bin/publish/" ;;
          *) echo "ran ${1##*/} ${*:2}" ;;
        esac
        """;

    private static readonly string[] s_folders =
    [
        "components", "infra/RedisInfra.Cli", "infra/RedisInfra.Cli.Common", "stacks", "tests/Bench", "tests/Runner",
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
        foreach (var program in (string[])["dotnet", "pulumi"])
            Install(program);
    }

    private int Builds => File.ReadAllLines(Path.Combine(_root, "builds")).Length;

    /// <summary>PULUMI_HOME is set in all of these tests, and decides nothing.</summary>
    [Fact]
    public async Task Launcher_WithTheBareCli_BuildsWithTheStandInsWhenSourcesChange()
    {
        const string Building = "redisinfra: building (new or changed sources)\n";
        Assert.Equal((0, "ran redisinfra.dll status\n", Building), await RunAsync(sdk: "", "status"));
        Assert.Equal((0, "ran redisinfra.dll status\n", ""), await RunAsync(sdk: "", "status"));

        await File.WriteAllTextAsync(Path.Combine(_root, "stacks", "New.cs"), "");
        Assert.Equal(Building, (await RunAsync(sdk: "", "status")).Errors);
        Assert.Equal(2, Builds);
    }

    [Theory]
    [InlineData("infra/RedisInfra.Cli", 1)]
    [InlineData("tests/Runner", 2)]
    public async Task Launcher_StartedByACommand_OnlyTrustsTheBuildThatThisCommandChecked(string project, int builds)
    {
        await RunAsync(sdk: "", "status");
        await File.WriteAllTextAsync(Path.Combine(_root, "stacks", "New.cs"), "");
        _checked = $"{_root}/{project}/obj/launcher.stamp stand-ins";

        await RunAsync(sdk: "", "status");

        Assert.Equal(builds, Builds);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("official", false)]
    public async Task Launcher_WholeInstallationOrAskedFor_WantsTheOfficialPackages(string sdk, bool isWhole)
    {
        if (isWhole)
            Install("pulumi-language-dotnet");

        var run = await RunAsync(sdk, "status");

        Assert.Equal((1, "", 1), (run.Exit, run.Output, Builds));
        Assert.Contains("RI6011", run.Errors);
        Assert.Contains("PulumiSdk=stand-ins", run.Errors);
        Assert.Equal(0, (await RunAsync(sdk: "stand-ins", "status")).Exit);
    }

    [Theory]
    [InlineData("pulumi-language-dotnet", "pulumi-stand-ins.dll dotnet test")]
    [InlineData("pulumi-resource-kubernetes", "pulumi-stand-ins.dll kubernetes test")]
    [InlineData("redisinfra-stacks", "RedisInfra.Stacks.dll test")]
    public async Task Launcher_ThroughALink_StartsTheProgramOfThatName(string link, string ran)
    {
        _launcher = File.CreateSymbolicLink(Path.Combine(_root, link), "redisinfra").Name;

        Assert.Equal($"ran {ran}\n", (await RunAsync(sdk: "stand-ins", "test")).Output);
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

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private void Install(string program)
    {
        File.WriteAllText(Path.Combine(_root, program), DotNet);
        File.SetUnixFileMode(Path.Combine(_root, program), UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }

    private async Task<(int Exit, string Output, string Errors)> RunAsync(string sdk, params string[] arguments)
    {
        var start = new ProcessStartInfo(Path.Combine(_root, _launcher), arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["PATH"] = $"{_root}:{Environment.GetEnvironmentVariable("PATH")}",
                ["PULUMI_HOME"] = _root,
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
