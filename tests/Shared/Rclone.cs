using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Tests;

/// <summary>rclone. It moves backups, and its <c>serve s3</c> is an S3 server for tests.</summary>
internal static class Rclone
{
    private static readonly Tool s_tool = new("rclone", new(1, 73, 3)) { Programs = ["rclone"], Packages = ["rclone"] };

    /// <summary>The full path of the executable. The first call may install it with micromamba.</summary>
    public static async Task<string> FindAsync(CancellationToken cancellationToken) =>
        (await ToolInstaller.Create(Console.WriteLine).FindAsync(s_tool, cancellationToken))[0];
}
