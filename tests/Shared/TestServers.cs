using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Tests;

/// <summary>
/// The servers that tests and benchmarks run: the one on the PATH, and pinned versions from conda-forge. Each pinned
/// version is here for a behavior that the others lack.
/// </summary>
internal static class TestServers
{
    /// <summary>The one on the PATH. On Debian 12, it is Redis 7.0, the oldest version for a deployment.</summary>
    public const string System = "system";

    /// <summary>Too old for a deployment, but a takeover reads it.</summary>
    public const string Redis62 = "redis-6.2.6";

    /// <summary>It has a hash table for each slot and hash fields that expire, but no atomic slot migration.</summary>
    public const string Redis74 = "redis-7.4.7";

    /// <summary>It has a histogram for each slot, and a file format of its own.</summary>
    public const string Redis86 = "redis-8.6.2";

    /// <summary>The minor version of the default image of Redis.</summary>
    public const string Redis88 = "redis-8.8.0";

    /// <summary>The minor version of the default image of Valkey.</summary>
    public const string Valkey91 = "valkey-9.1.0";

    private static readonly ToolInstaller s_installer = ToolInstaller.Create(Console.Error.WriteLine);

    public static IReadOnlyList<string> Pinned { get; } = [Redis62, Redis74, Redis86, Redis88, Valkey91];

    public static bool IsInstalled(string version) => SearchPath.IsExecutable(PathOf(version, "redis-server"));

    /// <summary>The path of a pinned version's program. Valkey's package has links with the names of Redis.</summary>
    public static string PathOf(string version, string program) =>
        Path.Combine(s_installer.HomeOf(ToolOf(version)), "bin", program);

    /// <summary>Installs a pinned version in the user's cache, unless it is there.</summary>
    /// <returns>Why that has failed; null if the version is installed now.</returns>
    public static async Task<string?> TryInstallAsync(string version, CancellationToken cancellationToken)
    {
        List<string> tried = [];
        return await s_installer.TryInstallAsync(ToolOf(version), tried, cancellationToken) == InstallOutcome.Installed
            ? null
            : $"{version} couldn't be installed from conda-forge ({string.Join("; ", tried)}).";
    }

    private static Tool ToolOf(string version)
    {
        var parts = version.Split('-');
        return new(Name: parts[0], Version.Parse(parts[1]))
        {
            Programs = ["redis-server", "redis-cli"],
            Packages = [$"{parts[0]}-server"],
        };
    }
}
