using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Takeover;

/// <summary>How the servers of an installation are reached: pods by tunnels, and other hosts directly.</summary>
public sealed record ServerAccess
{
    private static readonly TimeSpan s_connectTimeout = TimeSpan.FromSeconds(10);

    /// <summary>A command may wait behind a large key, or behind a pause.</summary>
    private static readonly TimeSpan s_commandTimeout = TimeSpan.FromSeconds(60);

    /// <summary>The namespace of the servers.</summary>
    public PodDirectory Directory { get; init; } = PodDirectory.Empty;

    /// <summary>Opens a tunnel to the pod with a member's name.</summary>
    public IMemberConnector Pods { get; init; } = new DirectConnector();

    /// <summary>Connects to other hosts.</summary>
    public IMemberConnector Hosts { get; init; } = new DirectConnector();

    /// <summary>Reaches the agents in the pods; null for servers without agents.</summary>
    public AgentCaller? CallAgent { get; init; }

    /// <summary>TLS, or null for none.</summary>
    public TlsSettings? Tls { get; init; }

    /// <summary>The login; null for none.</summary>
    public Login? Login { get; init; }

    /// <summary>The login that is tried if a server refuses <see cref="Login"/>.</summary>
    public Login? SentinelLogin { get; init; }

    /// <summary>Whether a server lets clients in without a password.</summary>
    public async Task<bool> IsOpenAsync(ServerLocation location, CancellationToken cancellationToken)
    {
        var anonymous = this with { Login = null, SentinelLogin = null };
        await using var connection = await anonymous.ConnectAsync(location, cancellationToken);
        var replies = await connection.ExecuteManyAsync([RespCommand.Create("PING")], cancellationToken);
        return !replies[0].IsError;
    }

    /// <summary>Connects and signs in. Sentinels often have no password although their servers do.</summary>
    internal async Task<RespConnection> ConnectAsync(
        ServerLocation location, CancellationToken cancellationToken, Action<RespValue>? push = null)
    {
        var member = new Member(location.Host, 0, 0, location.Host, location.Port);
        var connector = location.IsPod ? Pods : Hosts;
        var options = new RespConnectionOptions
        {
            Name = $"{location}",
            Host = location.Host,
            Connect = timeout => connector.ConnectAsync(member, timeout),
            Tls = location.IsPod && Tls is not null ? Tls with { SkipNameCheck = true } : Tls,
            User = Login?.User,
            Password = (Login ?? SentinelLogin)?.Password,
            FallbackLogin = SentinelLogin,
            ConnectTimeout = s_connectTimeout,
            CommandTimeout = s_commandTimeout,
            Push = push,
        };
        try
        {
            return await RespConnection.ConnectAsync(options, cancellationToken);
        }
        catch (RedisErrorException refusal) when (refusal.Error.Contains("without any password configured"))
        {
            return await RespConnection.ConnectAsync(options with { Password = null }, cancellationToken);
        }
    }
}
