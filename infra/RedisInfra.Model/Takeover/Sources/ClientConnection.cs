using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>A line of CLIENT LIST.</summary>
/// <param name="Ip">The address from which the server sees the connection come.</param>
/// <param name="User">The ACL user. It is "default" for a connection that hasn't signed in yet, too.</param>
/// <param name="LastCommand">"get" or "config|get". Redis 6.2 leaves the subcommand out.</param>
public sealed record ClientConnection(string Ip, string User, string LastCommand)
{
    public const string DefaultUser = "default";

    private const string OwnPrefix = "redisinfra-";
    private const int MaxHealthCheckSeconds = 2;

    public long Id { get; init; }

    /// <summary>The name from CLIENT SETNAME; "" if there is none.</summary>
    public string Name { get; init; } = "";

    public string Flags { get; init; } = "";

    public long AgeSeconds { get; init; }

    /// <summary>The beginning of the ID of the Sentinel that has opened the connection; null for others.</summary>
    public string? SentinelId => Name.Split('-') is ["sentinel", var id, "cmd" or "pubsub"] ? id : null;

    /// <summary>Whether it belongs to replication, a Sentinel, an exporter or RedisInfra.</summary>
    internal bool IsInfrastructure => IsReplication || IsOurs || SentinelId is not null || Name == "redis_exporter";

    internal bool LooksLikeHealthCheck => AgeSeconds <= MaxHealthCheckSeconds && RoutineCommands.Contains(LastCommand);

    /// <summary>A replica only gets its flag after the handshake.</summary>
    private bool IsReplication => Flags.Contains('S') || Flags.Contains('M') || LastCommand is "replconf" or "psync";

    private bool IsOurs =>
        User.StartsWith(OwnPrefix, StringComparison.Ordinal) || Name.StartsWith(OwnPrefix, StringComparison.Ordinal);

    /// <summary>Reads the fields of a line. A connection to a Unix socket counts as coming from loopback.</summary>
    public static ClientConnection From(InfoText fields) =>
        new(IpText.FromEndpoint(fields.Text("addr")) ?? "127.0.0.1", fields.Text("user"), fields.Text("cmd"))
        {
            Id = fields.Number("id"),
            Name = fields.Text("name"),
            Flags = fields.Text("flags"),
            AgeSeconds = fields.Number("age"),
        };
}
