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
            $"v{s_version}/{ArchiveFor(Platform)}", $"v{s_version}/pulumi-{s_version}-checksums.txt",
            Entry: "pulumi/pulumi"))
        {
            // From the formula of this version in github.com/pulumi/homebrew-tap.
            Checksums =
            {
                [ArchiveFor("darwin-x64")] = "22aa1dd729e6861bbfabeca6e68a232c022f963fe37ec14bac7c9dd6774654bf",
                [ArchiveFor("darwin-arm64")] = "e641d07d7e1467021b3f97e0667ad02932e418265fea833be1fc47953da613a2",
                [ArchiveFor("linux-arm64")] = "296c1713a2fef64a3501dafcd19d844e51a6ec4e2ab5d4b0a6978450f7bee853",
                [ArchiveFor("linux-x64")] = "f2dd4d25494a868c217aeaaaa239ab9b95a9effe1973583b66f344bccae48459",
            },
        },
        VersionVariables = scratch => [$"PULUMI_HOME={scratch}", "PULUMI_SKIP_UPDATE_CHECK=true"],
    };

    private static string Platform =>
        $"{(OperatingSystem.IsMacOS() ? "darwin" : "linux")}-{RuntimeInformation.OSArchitecture}".ToLowerInvariant();

    /// <summary>The full path of the executable.</summary>
    /// <exception cref="DiagnosticException">RI6063: it wasn't found and couldn't be installed.</exception>
    public static async Task<string> FindAsync(Action<string> report, CancellationToken cancellationToken) =>
        (await ToolInstaller.Create(report).FindAsync(Tool, cancellationToken))[0];

    private static string ArchiveFor(string platform) => $"pulumi-v{s_version}-{platform}.tar.gz";
}
