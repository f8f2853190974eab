using System.Runtime.InteropServices;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Common;

/// <summary>The Pulumi CLI: the user's own, or else a copy without language hosts that RedisInfra installs.</summary>
internal static class PulumiInstall
{
    private static readonly Version s_version = new(3, 125, 0);

    public static Tool Tool { get; } = new("pulumi", s_version)
    {
        Programs = ["pulumi"],
        Packages = ["pulumi-core"],
        Release = new("https://github.com/pulumi/pulumi/releases/download", "REDISINFRA_PULUMI_MIRROR", _ => new(
            $"v{s_version}/pulumi-v{s_version}-{Platform}.tar.gz", $"v{s_version}/pulumi-{s_version}-checksums.txt",
            Entry: "pulumi/pulumi")),
        VersionVariables = scratch => [$"PULUMI_HOME={scratch}", "PULUMI_SKIP_UPDATE_CHECK=true"],
    };

    private static string Platform =>
        $"{(OperatingSystem.IsMacOS() ? "darwin" : "linux")}-{RuntimeInformation.OSArchitecture}".ToLowerInvariant();

    /// <summary>The full path of the executable.</summary>
    /// <exception cref="DiagnosticException">RI6063: it wasn't found and couldn't be installed.</exception>
    public static async Task<string> FindAsync(Action<string> report, CancellationToken cancellationToken) =>
        (await ToolInstaller.Create(report).FindAsync(Tool, cancellationToken))[0];
}
