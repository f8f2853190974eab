using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>The defaults and limits of <see cref="RedisSentinel"/>, with their sources.</summary>
internal static class SentinelDefaults
{
    public const int MaxMasterNameLength = 128;

    public const int Port = PodLayout.SentinelPort;

    /// <inheritdoc cref="ServerDefaults.Ports"/>
    public static readonly int[] Ports = [Port, TlsPort];

    public const int ReadPort = 6380;
    public const int WriteTlsPort = 6381;
    public const int ReadTlsPort = 6382;
    public const int TlsPort = Port + 1;
    public const int LivePort = 8404;
    public const int ReadyPort = 8405;

    public const int Members = 3;
    public const int MinMembers = 2;
    public const int MaxMembers = 20;
    public const int Sentinels = 3;
    public const int MinSentinels = 3;
    public const int MaxSentinels = 9;
    public const int MinQuorum = 2;
    public const int Proxies = 2;
    public const int MaxProxies = 100;
    public const int MinSentinelMebibytes = 32;
    public const int MinProxyMebibytes = 32;

    /// <summary>The value of min-replicas-max-lag. A replica reports every second (redis.conf).</summary>
    public const int MaxLagSeconds = 10;

    /// <summary>The grace period, which is longer than switchover and shutdown together.</summary>
    public static readonly int GraceSeconds =
        (int)AgentTimeouts.SetStop.TotalSeconds + ServerDefaults.ShutdownSeconds + 25;

    public const int SentinelGraceSeconds = 20;
    public const int ProxyGraceSeconds = 30;

    /// <summary>The time that a proxy continues to serve after it has been removed from its Services.</summary>
    public const int ProxyDrainSeconds = 5;

    public static readonly TimeSpan DownAfter = TimeSpan.FromMilliseconds(AgentTimeouts.DefaultDownAfterMs);
    public static readonly TimeSpan MinDownAfter = TimeSpan.FromSeconds(1);
    public static readonly TimeSpan MaxDownAfter = TimeSpan.FromSeconds(60);
    public static readonly TimeSpan FailoverTimeout = TimeSpan.FromSeconds(60);
    public static readonly TimeSpan MinFailoverTimeout = TimeSpan.FromSeconds(10);
    public static readonly TimeSpan MaxFailoverTimeout = TimeSpan.FromMinutes(10);
}
