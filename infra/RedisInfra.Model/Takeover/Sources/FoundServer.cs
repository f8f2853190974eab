using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>A server or a Sentinel that has answered.</summary>
/// <param name="Location">Where the server is.</param>
/// <param name="Shard">The server's name in a ring; "" elsewhere.</param>
/// <param name="Info">The server's reply to INFO.</param>
public sealed record FoundServer(ServerLocation Location, string Shard, InfoText Info)
{
    /// <summary>The server's own line of CLUSTER NODES; null outside of a Redis Cluster.</summary>
    public NodeRecord? Node { get; init; }

    /// <summary>For a Sentinel, the name of the master that it monitors; null for a Redis server.</summary>
    public string? Watches { get; init; }

    /// <summary>The connections that others have to the server; null if it blocks CLIENT LIST.</summary>
    public IReadOnlyList<ClientConnection>? Clients { get; init; } = [];

    /// <summary>The IPs and names under which the server tells clients of servers and Sentinels.</summary>
    public IReadOnlyList<string> AnnouncedHosts { get; init; } = [];

    /// <summary>The source that the server has taken over; "" if none.</summary>
    public string Marker { get; init; } = "";

    /// <summary>
    /// Identifies the process, whichever address it was reached at: its run_id, or its location if it reports no
    /// run_id.
    /// </summary>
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
