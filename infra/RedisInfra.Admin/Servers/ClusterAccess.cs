using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>Credentials and timeouts for connections to the members.</summary>
public sealed record ClusterAccess
{
    /// <summary>The ACL user; null for the default user.</summary>
    public string? User { get; init; }

    /// <summary>The password; null for none.</summary>
    public string? Password { get; init; }

    /// <summary>
    /// The login that is tried if a server refuses the password, because servers have another login before or after a
    /// change; null for none.
    /// </summary>
    public Login? FallbackLogin { get; init; }

    /// <summary>TLS, or null for none.</summary>
    public TlsSettings? Tls { get; init; }

    /// <summary>The timeout from the start of a connection to its authentication. 5 s by default.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The timeout for one command or pipeline. 5 s by default.</summary>
    public TimeSpan CommandTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>A description without secrets.</summary>
    public override string ToString() => $"user {User ?? "default"}{(Tls is null ? "" : ", TLS")}";

    /// <summary>The arguments of MIGRATE with which the source signs in at the destination.</summary>
    internal string[] MigrateAuthArguments()
    {
        if (Password is null)
            return [];
        return User is null ? ["AUTH", Password] : ["AUTH2", User, Password];
    }

    /// <summary>
    /// Whether the name of a client means anything. Any client can choose a name, so it must have logged in as this
    /// user or as a system user. Redis 5 has no users.
    /// </summary>
    /// <param name="client">A line of CLIENT LIST.</param>
    internal bool TrustsNameOf(InfoText client)
    {
        var user = client.Text("user");
        var isSystemUser = user.StartsWith(PodLayout.SystemUserPrefix, StringComparison.Ordinal);
        return isSystemUser || user == (User ?? "default") || user == "";
    }
}
