namespace RedisInfra.Components;

/// <summary>The defaults and limits of <see cref="TwemproxyPool"/>, with their sources.</summary>
internal static class TwemproxyDefaults
{
    /// <summary>The port in nutcracker's sample configurations.</summary>
    public const int Port = 22121;

    /// <summary>The default of nutcracker: STATS_PORT in nc_stats.h.</summary>
    public const int StatsPort = 22222;

    /// <summary>The default of nutcracker, with its limits: MBUF_SIZE in nc_mbuf.h.</summary>
    public const int MbufBytes = 16384;

    public const int MinMbufBytes = 512;
    public const int MaxMbufBytes = 16777216;

    public const int Proxies = 2;
    public const int MaxProxies = 100;
    public const int MaxReplicas = 4;
    public const int MaxWeight = 1000;
    public const int MinPort = 1;
    public const int MaxPort = 65535;

    /// <summary>The lowest port in a proxy's pod. Only root can use lower ports.</summary>
    public const int MinPodPort = 1024;

    /// <summary>The maximum length, because the name is also the name of a Service's port (RFC 6335).</summary>
    public const int MaxPoolNameLength = 15;

    public const int MinProxyMebibytes = 32;

    /// <summary>The time that a stopping proxy continues to serve, until no Service sends it new connections.</summary>
    public const int DrainSeconds = 5;

    public const int ProxyGraceSeconds = DrainSeconds + 15;

    public static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(400);
    public static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(1);
    public static readonly TimeSpan MaxTimeout = TimeSpan.FromSeconds(60);
    public static readonly TimeSpan MinRetryTimeout = TimeSpan.FromSeconds(1);
    public static readonly TimeSpan MaxRetryTimeout = TimeSpan.FromHours(1);
}
