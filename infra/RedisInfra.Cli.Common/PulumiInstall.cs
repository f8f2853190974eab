using System.Runtime.InteropServices;
using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Cli.Common;

/// <summary>
/// The Pulumi that RedisInfra installs if the user has none that fits. The checksums come from the formula of each
/// version in github.com/pulumi/homebrew-tap.
/// </summary>
internal static class PulumiInstall
{
    private static readonly Version s_oldest = new(3, 125, 0);

    /// <summary>A current release with its language hosts, which the official SDK needs.</summary>
    public static Tool Whole { get; } = Describe(new(3, 284, 0), entry: "pulumi/", new()
    {
        ["darwin-x64"] = "4ae1525788eeb8800277deb956d0f560ff007e4bc074f034e99e6b6216578106",
        ["darwin-arm64"] = "5d2e9b8574d2cef9578496067db6ebc23b9b8010b38dc986c621a7da1ef2c2f3",
        ["linux-arm64"] = "c6fb7d0578c8ec1b8064114b61d11208bc4cf99decbee20e174361709bbca6eb",
        ["linux-x64"] = "99a2fbfe3ba54abc18f9be7683344a584ac0d16e1ae388ed4cc285847461e85b",
    }) with
    {
        Companion = "pulumi-language-dotnet",
    };

    /// <summary>Only the executable, for the stand-ins. It is the newest version that conda-forge has.</summary>
    public static Tool CliOnly { get; } = Describe(s_oldest, entry: "pulumi/pulumi", new()
    {
        ["darwin-x64"] = "22aa1dd729e6861bbfabeca6e68a232c022f963fe37ec14bac7c9dd6774654bf",
        ["darwin-arm64"] = "e641d07d7e1467021b3f97e0667ad02932e418265fea833be1fc47953da613a2",
        ["linux-arm64"] = "296c1713a2fef64a3501dafcd19d844e51a6ec4e2ab5d4b0a6978450f7bee853",
        ["linux-x64"] = "f2dd4d25494a868c217aeaaaa239ab9b95a9effe1973583b66f344bccae48459",
    }) with
    {
        Packages = ["pulumi-core"],
    };

    private static string Platform =>
        $"{(OperatingSystem.IsMacOS() ? "darwin" : "linux")}-{RuntimeInformation.OSArchitecture}".ToLowerInvariant();

    /// <param name="checksums">The SHA-256 of the archives, by platform.</param>
    private static Tool Describe(Version version, string entry, Dictionary<string, string> checksums)
    {
        var file = new ReleaseFile(
            $"v{version}/{ArchiveFor(Platform)}", $"v{version}/pulumi-{version}-checksums.txt", entry);
        return new("pulumi", version)
        {
            Programs = ["pulumi"],
            Packages = [],
            Oldest = s_oldest,
            Release = new("https://github.com/pulumi/pulumi/releases/download", "REDISINFRA_PULUMI_MIRROR", _ => file)
            {
                Checksums = checksums.ToDictionary(pair => ArchiveFor(pair.Key), pair => pair.Value),
            },
            VersionVariables = scratch => [$"PULUMI_HOME={scratch}", "PULUMI_SKIP_UPDATE_CHECK=true"],
        };

        string ArchiveFor(string platform) => $"pulumi-v{version}-{platform}.tar.gz";
    }
}
