using RedisInfra.Agent.Security.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>One version of the files that change while a pod runs.</summary>
/// <param name="Version">Differs whenever the kubelet has written the files again.</param>
/// <param name="Revision">The revision of the deployment's Secret. Certificates may come from another Secret.</param>
/// <param name="Users">The users, as lines of redis.conf.</param>
/// <param name="Settings">The declared <see cref="KnownDirectives"/> that are live, as lines of redis.conf.</param>
/// <param name="Ports">"plain", "tls" or both, and "mutual" if clients need a certificate.</param>
/// <param name="AdminPassword">The password of the deployment's administrator.</param>
/// <param name="Certificates">Null without TLS.</param>
public sealed record MountedAccess(
    string Version, string Revision, string Users, string Settings, IReadOnlyList<string> Ports, string AdminPassword,
    Certificates? Certificates)
{
    /// <summary>Whether servers use TLS among themselves.</summary>
    public bool IsInternalTls { get; init; }

    /// <summary>What the Secrets of the users with a <c>passwordSecret</c> have.</summary>
    public IReadOnlyList<MountedPassword> Passwords { get; init; } = [];

    /// <summary>The password with which the server logs in to others; "" if it doesn't.</summary>
    public string PeerPassword { get; init; } = "";

    /// <summary>
    /// The JSON list of the addresses that members of a Redis Cluster announce to external clients; "" if there are
    /// none.
    /// </summary>
    public string External { get; init; } = "";

    /// <summary>The seconds between the pings that a master sends to its replicas.</summary>
    public int PingSeconds { get; } = ReplicaLink.PingSecondsIn(Settings);

    /// <summary>Whether the keys can be computed again, so that no failover waits for a master.</summary>
    public bool IsCache { get; } = Settings.Split('\n').Contains(PodLayout.CacheLine);

    /// <summary>The port that servers use among themselves.</summary>
    /// <param name="plain">The port without TLS.</param>
    public int InternalPort(int plain) => IsInternalTls ? plain + 1 : plain;

    /// <summary>The revision, never a password.</summary>
    public override string ToString() => Revision;
}
