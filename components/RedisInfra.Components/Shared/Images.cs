namespace RedisInfra.Components;

/// <summary>
/// The default images, each pinned to one release. twemproxy's is <see cref="PackageRelease.TwemproxyImage"/>.
/// </summary>
// Renovate and the lab read these names from this file, so each must be one string.
internal static class Images
{
    /// <summary>Redis: at least 7.0, for <c>cluster-announce-hostname</c> and <c>shutdown-timeout</c>.</summary>
    public const string Redis = "docker.io/library/redis:8.8.6";

    /// <summary>Valkey, for <see cref="RedisEngine.Valkey"/>.</summary>
    public const string Valkey = "docker.io/valkey/valkey:9.1.5";

    /// <summary>The .NET runtime for the agent, without a shell or a package manager.</summary>
    public const string Agent = "mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled";

    /// <summary>HAProxy: the long-term branch 3.0.</summary>
    public const string HaProxy = "docker.io/library/haproxy:3.0.35";

    /// <summary>The metrics exporter for Redis servers and Sentinels.</summary>
    public const string RedisExporter = "docker.io/oliver006/redis_exporter:v1.101.1";

    /// <summary>rclone, which moves the files of backups.</summary>
    public const string Rclone = "docker.io/rclone/rclone:1.73.5";

    /// <summary>ZooKeeper: at least 3.6, which can change the voting servers while it runs.</summary>
    public const string Zookeeper = "docker.io/library/zookeeper:3.9.7";
}
