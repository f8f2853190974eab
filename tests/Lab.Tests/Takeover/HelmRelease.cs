using System.Runtime.InteropServices;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace Lab.Tests.Takeover;

/// <summary>Runs Helm for the release of a chart. The first call may install Helm.</summary>
internal sealed class HelmRelease(CliProject project, Chart chart)
{
    private static readonly Version s_version = new(4, 2, 0);

    private static readonly Tool s_tool = new("helm", s_version)
    {
        Programs = ["helm"],
        Packages = ["kubernetes-helm"],
        Release = new("https://get.helm.sh", "REDISINFRA_HELM_MIRROR", _ => new(
            $"helm-v{s_version}-{Platform}.tar.gz", $"helm-v{s_version}-{Platform}.tar.gz.sha256sum",
            Entry: $"{Platform}/helm")),
    };

    private static string Platform =>
        RuntimeInformation.OSArchitecture is Architecture.Arm64 ? "linux-arm64" : "linux-amd64";

    private string Folder => Path.Combine(Repository.Root, "tests/Lab.Tests/Takeover/charts", chart.Folder);

    /// <summary>Installs the chart, and waits until its pods are ready.</summary>
    public async Task InstallAsync()
    {
        string[] values = [$"global.image={chart.Image}", $"global.password={Chart.Password}", .. chart.Values];
        (await RunAsync("install", [Folder, "--wait", "--set", string.Join(',', values)])).Succeeded();
    }

    /// <summary>Applies the release again. Helm 4 fails at fields that somebody else has changed.</summary>
    public Task<CliResult> UpgradeAsync(params string[] options) =>
        RunAsync("upgrade", [Folder, "--reuse-values", .. options]);

    /// <summary>Applies the release as Helm 3 does, which reverts such fields.</summary>
    public async Task ForceAsync(params string[] options) =>
        (await UpgradeAsync(["--server-side=false", .. options])).Succeeded();

    /// <summary>Ends a release that only has Redis, and keeps what the takeover has marked.</summary>
    public async Task EmptyAndUninstallAsync()
    {
        var empty = Directory.CreateDirectory(Path.Combine(project.Folder, "empty")).FullName;
        await File.WriteAllTextAsync(Path.Combine(empty, "Chart.yaml"), "apiVersion: v2\nname: empty\nversion: 1.0.0");
        (await RunAsync("upgrade", [empty])).Succeeded();
        (await RunAsync("uninstall", [])).Succeeded();
    }

    private async Task<CliResult> RunAsync(string verb, string[] options)
    {
        var programs = await ToolInstaller.Create(Console.WriteLine).FindAsync(s_tool, CancellationToken.None);
        string[] target = ["--kube-context", Lab.Context, "--namespace", project.Namespace];
        await using var run =
            new CliRun(programs[0], [verb, Chart.Release, .. options, .. target], project.Environment);
        return await run.EndAsync(CliProject.Limit);
    }
}
