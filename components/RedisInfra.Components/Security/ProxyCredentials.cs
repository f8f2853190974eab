using Pulumi;

namespace RedisInfra.Components;

/// <summary>What clients of twemproxy use to connect.</summary>
/// <param name="Passwords">
/// The passwords that are accepted, one on each line. The first line has the current password.
/// </param>
/// <param name="Tls">The TLS settings; null without TLS.</param>
/// <param name="NeedsHaProxy">
/// Whether HAProxy runs in front of twemproxy, which neither supports TLS nor a second password.
/// </param>
internal sealed record ProxyCredentials(Output<string> Passwords, ServerTls? Tls, bool NeedsHaProxy)
{
    /// <summary>The open ports, for the agent, with "haproxy" if HAProxy is needed.</summary>
    public string OpenPorts => (Tls?.Ports ?? ServerPorts.With(null)).Format() + (NeedsHaProxy ? " haproxy" : "");
}
