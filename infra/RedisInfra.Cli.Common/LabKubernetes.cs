using System.Runtime.InteropServices;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Common;

/// <summary>The server programs of Kubernetes. The lab's scripts run them through links in its folder bin.</summary>
internal static class LabKubernetes
{
    private static readonly Version s_version = new(1, 34, 3);

    public static Tool Tool { get; } = new("kubernetes", s_version)
    {
        // The kubelet is last, because the scripts check only for it.
        Programs = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", "kubelet"],
        Packages = ["kubernetes-server", "kubernetes-node"],
        Release = new("https://dl.k8s.io/release", "REDISINFRA_KUBERNETES_MIRROR", program => new(
            $"v{s_version}/bin/linux/{Processor}/{program}", $"v{s_version}/bin/linux/{Processor}/{program}.sha256")),
        VersionArgument = "--version",
        // Later versions need version 2 of cgroups.
        AcceptsNewer = false,
    };

    private static string Processor => RuntimeInformation.OSArchitecture is Architecture.X64
        ? "amd64"
        : RuntimeInformation.OSArchitecture.ToString().ToLowerInvariant();

    /// <summary>Creates the links. A lab whose links work keeps its programs.</summary>
    /// <exception cref="DiagnosticException">RI6063: the programs weren't found and couldn't be installed.</exception>
    public static async Task LinkAsync(string home, ToolInstaller installer, CancellationToken cancellationToken)
    {
        var bin = Path.Combine(home, "bin");
        var links = Tool.Programs.Select(program => Path.Combine(bin, program)).ToList();
        if (links.All(link => new FileInfo(link).LinkTarget is not null && SearchPath.IsExecutable(link)))
            return;

        SearchPath.Link(await installer.FindAsync(Tool, cancellationToken), bin);
    }
}
