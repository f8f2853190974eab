namespace RedisInfra.Components;

/// <summary>The defaults and limits of every Redis server, with their sources.</summary>
internal static class ServerDefaults
{
    public const int Port = 6379;

    /// <summary>The port for clients with TLS.</summary>
    public const int TlsPort = Port + 1;

    /// <summary>The ports that NetworkPolicies open, with and without TLS.</summary>
    public static readonly int[] Ports = [Port, TlsPort];

    /// <summary>The uid and gid of "redis" in the official Debian images.</summary>
    public const int UserId = 999;

    public const int MinMemoryMebibytes = 64;

    /// <summary>The time that a stopping master waits for lagging replicas (shutdown-timeout in redis.conf).</summary>
    public const int ShutdownSeconds = 10;

    public const int MaxSnapshotRules = 16;

    public static readonly TimeSpan MaxSnapshotTime = TimeSpan.FromDays(7);

    /// <summary>The limit of Kubernetes: see ClientIPConfig.timeoutSeconds in its API reference.</summary>
    public static readonly TimeSpan MaxAffinity = TimeSpan.FromDays(1);

    public static readonly TimeSpan OneSecond = TimeSpan.FromSeconds(1);
}
