using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Takeover;

/// <summary>How the servers of an installation are reached: pods by tunnels, and other hosts directly.</summary>
public sealed record ServerAccess
{
    /// <summary>A command may wait behind a large key, or behind a pause.</summary>
    private static readonly TimeSpan s_connect = TimeSpan.FromSeconds(10), s_command = TimeSpan.FromSeconds(60);

    /// <summary>The namespace of the servers.</summary>
    public PodDirectory Directory { get; init; } = PodDirectory.Empty;

    /// <summary>Opens a tunnel to the pod with a member's name.</summary>
    public IMemberConnector Pods { get; init; } = new DirectConnector();

    /// <summary>Connects to other hosts.</summary>
    public IMemberConnector Hosts { get; init; } = new DirectConnector();

    /// <summary>TLS, or null for none.</summary>
    public TlsSettings? Tls { get; init; }

    /// <summary>The login; null for none.</summary>
    public Login? Login { get; init; }

    /// <summary>The login that is tried if that is refused.</summary>
    public Login? SentinelLogin { get; init; }

    /// <summary>Whether a server lets clients in without a password.</summary>
    public async Task<bool> IsOpenAsync(ServerLocation place, CancellationToken token)
    {
        var anonymous = this with { Login = null, SentinelLogin = null };
        await using var connection = await anonymous.ConnectAsync(place, token);
        return !(await connection.ExecuteManyAsync([RespCommand.Create("PING")], token))[0].IsError;
    }

    /// <summary>Connects and signs in. Sentinels often have no password although their servers do.</summary>
    internal async Task<RespConnection> ConnectAsync(
        ServerLocation place, CancellationToken token, Action<RespValue>? push = null)
    {
        var member = new Member(place.Host, 0, 0, place.Host, place.Port);
        var options = new RespConnectionOptions
        {
            Name = $"{place}",
            Host = place.Host,
            Connect = limit => (place.IsPod ? Pods : Hosts).ConnectAsync(member, limit),
            Tls = place.IsPod && Tls is not null ? Tls with { SkipNameCheck = true } : Tls,
            User = Login?.User,
            Password = (Login ?? SentinelLogin)?.Password,
            Other = SentinelLogin,
            ConnectTimeout = s_connect,
            CommandTimeout = s_command,
            Push = push,
        };
        try
        {
            return await RespConnection.ConnectAsync(options, token);
        }
        catch (RedisErrorException refusal) when (refusal.Error.Contains("without any password configured"))
        {
            return await RespConnection.ConnectAsync(options with { Password = null }, token);
        }
    }
}
