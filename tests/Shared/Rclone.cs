using System.Runtime.InteropServices;
using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Tests;

/// <summary>rclone. It moves backups, and its <c>serve s3</c> is an S3 server for tests.</summary>
internal static class Rclone
{
    private static readonly Version s_version = new(1, 73, 3);

    public static Tool Tool { get; } = new("rclone", s_version)
    {
        Programs = ["rclone"],
        Packages = ["rclone"],
        Release = new("https://downloads.rclone.org", "REDISINFRA_RCLONE_MIRROR", _ => new(
            $"v{s_version}/{Archive}.zip", $"v{s_version}/SHA256SUMS", Entry: $"{Archive}/rclone")),
    };

    private static string Archive => $"rclone-v{s_version}-{(OperatingSystem.IsMacOS() ? "osx" : "linux")}-{Processor}";

    private static string Processor => RuntimeInformation.OSArchitecture is Architecture.Arm64 ? "arm64" : "amd64";

    /// <summary>The full path of the executable. The first call may install it.</summary>
    public static async Task<string> FindAsync(CancellationToken cancellationToken) =>
        (await ToolInstaller.Create(Console.WriteLine).FindAsync(Tool, cancellationToken))[0];
}
