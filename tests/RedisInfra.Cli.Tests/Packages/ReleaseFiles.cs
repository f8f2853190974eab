using RedisInfra.Cli.Common;

namespace RedisInfra.Cli.Tests.Packages;

/// <summary>The files of a release, made by <c>.ci/release</c>, and programs that use them as their users do.</summary>
public sealed class ReleaseFiles : IAsyncLifetime
{
    public const string TwemproxyImage =
        "registry.example/twemproxy:1.0.0@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-release-").FullName;

    public string Packages => Path.Combine(_folder, "packages");

    public string Programs => Path.Combine(_folder, "programs");

    public string Dashboard => Path.Combine(_folder, "grafana-dashboard.json");

    public async Task InitializeAsync()
    {
        // It compiles everything once for each platform, while other tests run. The analyzers have run in the build.
        var (exit, output) = await CommandLine.RunAsync(
            TimeSpan.FromMinutes(25), Repository.Root, "PLATFORMS=linux-x64 osx-arm64 win-x64",
            "READY_TO_RUN=linux-x64 win-arm64", Path.Combine(Repository.Root, ".ci", "release"), _folder,
            "-p:RunAnalyzers=false", $"-p:TwemproxyImage={TwemproxyImage}");
        Assert.True(exit == 0, output);
        (exit, output) = await DotNetAsync(
            _folder, "tool", "install", "RedisInfra.Cli", "--prerelease", "--tool-path", "tool", "--source", Packages);
        Assert.True(exit == 0, output);
        await File.WriteAllTextAsync(Path.Combine(_folder, "closed"), ClosedCluster.Kubeconfig);
    }

    public Task DisposeAsync()
    {
        // The runner keeps the packages for QuickStartTests, which would otherwise build them again.
        if (Environment.GetEnvironmentVariable("REDISINFRA_TEST_PACKAGES") is { } kept && Directory.Exists(Packages))
            Directory.Move(Packages, kept);
        Directory.Delete(_folder, recursive: true);
        return Task.CompletedTask;
    }

    /// <summary>A folder for a program; with the files of an example if one is named.</summary>
    public string NewProject(string name, string? example = null)
    {
        var project = Directory.CreateDirectory(Path.Combine(_folder, "projects", name)).FullName;
        if (example is not null)
        {
            foreach (var file in Directory.EnumerateFiles(Path.Combine(Repository.Root, "examples", example)))
                File.Copy(file, Path.Combine(project, Path.GetFileName(file)));
        }

        return project;
    }

    /// <summary>Runs the installed <c>redisinfra</c> in a project, where no Kubernetes answers.</summary>
    public Task<(int Exit, string Output)> RedisInfraAsync(string project, params string[] arguments) =>
        RunAsync(project, [Path.Combine(_folder, "tool", "redisinfra"), .. arguments]);

    public Task<(int Exit, string Output)> DotNetAsync(string project, params string[] arguments) =>
        RunAsync(project, [DotNet.Program, .. arguments]);

    /// <summary>With an empty cache, and with a package source that has these packages.</summary>
    private Task<(int Exit, string Output)> RunAsync(string project, string[] command) => CommandLine.RunAsync(
        project,
        [
            $"NUGET_PACKAGES={_folder}/cache", $"RestoreAdditionalProjectSources={Packages}",
            $"KUBECONFIG={_folder}/closed", "PULUMI_CONFIG_PASSPHRASE=test", .. command,
        ]);
}
