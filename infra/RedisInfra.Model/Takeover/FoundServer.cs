using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Takeover;

/// <summary>A server or a Sentinel that has answered.</summary>
/// <param name="Location">Where the server is.</param>
/// <param name="Shard">The server's name in a ring; "" elsewhere.</param>
/// <param name="Info">The server's reply to INFO.</param>
public sealed record FoundServer(ServerLocation Location, string Shard, InfoText Info)
{
    /// <summary>What the server says of itself in a Redis Cluster; null elsewhere.</summary>
    public NodeRecord? Node { get; init; }

    /// <summary>The name of the master, if it is a Sentinel.</summary>
    public string? Watches { get; init; }

    /// <summary>The source that the server has taken over; "" if none.</summary>
    public string Marker { get; init; } = "";

    /// <summary>The same at each address of one process.</summary>
    public string Id => Info.Text("run_id") is { Length: > 0 } id ? id : $"{Location}";

    /// <summary>standalone, cluster or sentinel.</summary>
    public string Mode => Info.Text("redis_mode") + Info.Text("server_mode");

    /// <summary>Whether clients write keys there.</summary>
    public bool IsMaster => Info.Text("role") == "master" && Node is not { Slots.IsEmpty: true };

    /// <summary>"Redis 7.0.15" or "Valkey 9.1.0".</summary>
    public string Program => Info.Text("valkey_version") is { Length: > 0 } valkey
        ? $"Valkey {valkey}"
        : $"Redis {Info.Text("redis_version")}";
}
