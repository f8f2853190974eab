using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>What a topology puts into the Secret of its <see cref="PodCredentials"/>.</summary>
internal sealed record CredentialsContent
{
    /// <summary>The label selector of the pods that mount the Secret.</summary>
    public required string Pods { get; init; }

    /// <summary>The users that the component itself needs.</summary>
    public required IReadOnlyList<SystemUser> SystemUsers { get; init; }

    /// <summary>The users of applications at the servers.</summary>
    public required IReadOnlyList<AclUser> Users { get; init; }

    /// <summary>The users of applications at the Sentinels; null without Sentinels.</summary>
    public IReadOnlyList<AclUser>? SentinelUsers { get; init; }

    /// <summary>The users that can log in, with their passwords.</summary>
    public IReadOnlyList<(DeclaredLogin Login, UserPassword Password)> Logins =>
        [.. LoginsOf(Users, isAtSentinels: false), .. LoginsOf(SentinelUsers ?? [], isAtSentinels: true)];

    /// <summary>The TLS settings of the servers; null without TLS.</summary>
    public ServerTls? Tls { get; init; }

    /// <summary>What clients of twemproxy use; null without twemproxy.</summary>
    public ProxyCredentials? Proxies { get; init; }

    /// <summary>The addresses that members of a Redis Cluster report to clients; null for other topologies.</summary>
    public Output<string>? ExternalAddresses { get; init; }

    private static IEnumerable<(DeclaredLogin, UserPassword)> LoginsOf(
        IEnumerable<AclUser> users, bool isAtSentinels) =>
        from user in users
        let password = user.Password
        where password is not null
        select (password.Describe(user.Name, isAtSentinels), password);
}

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
