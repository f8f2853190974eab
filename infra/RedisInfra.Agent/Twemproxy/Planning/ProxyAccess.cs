using RedisInfra.Agent.Security.Planning;

namespace RedisInfra.Agent.Twemproxy.Planning;

/// <summary>What clients of a proxy use to connect. It can change while the proxy runs.</summary>
/// <param name="Passwords">The accepted passwords. The first is the current one.</param>
/// <param name="Ports">"plain", "tls" or both; "mutual" if clients need a certificate; perhaps "haproxy".</param>
/// <param name="Certificates">Null without TLS.</param>
public sealed record ProxyAccess(
    IReadOnlyList<string> Passwords, IReadOnlyList<string> Ports, Certificates? Certificates)
{
    /// <summary>
    /// Whether HAProxy runs in front of nutcracker, which supports neither TLS nor a second password.
    /// </summary>
    public bool HasFront => Ports.Contains("haproxy");

    /// <summary>The ports, never a password.</summary>
    public override string ToString() => string.Join(' ', Ports);
}
