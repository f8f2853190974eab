using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Cli.Status;

/// <summary>A pool of twemproxy in a stack's state.</summary>
/// <param name="Name">The component's name and the pool's: "cache/main".</param>
/// <param name="Pods">The cluster and the namespace of shards and proxies.</param>
/// <param name="Proxies">The label selector of the proxies' pods.</param>
/// <param name="Ring">The declared ring.</param>
internal sealed record PoolRecord(string Name, PodPlace Pods, string Proxies, RingPool Ring)
{
    public const string ResourceType = "redisinfra:index:RingTopology";

    /// <summary>The password in clear; it is only sent to Redis.</summary>
    public string? Password { get; init; }

    /// <summary>The ACL user; null for the default user.</summary>
    public string? Username { get; init; }

    /// <summary>The servers of shards that have several, by the shard's name.</summary>
    public ImmutableDictionary<string, ImmutableArray<Member>> Members { get; init; } =
        ImmutableDictionary<string, ImmutableArray<Member>>.Empty;

    public override string ToString() => Name;

    /// <summary>Reads the inputs of a RingTopology; null when they aren't complete.</summary>
    public static PoolRecord? Parse(JsonObject inputs)
    {
        if (Text(inputs["pool"]) is not { } name || Text(inputs["proxies"]) is not { } proxies
            || PodPlace.Read(inputs["kubernetes"]) is not { } place)
        {
            return null;
        }

        var servers = (inputs["servers"] as JsonArray ?? [])
            .Select(server => RingServerText.Read(Text(server) ?? "", out _)).OfType<RingServer>();
        var ring = new RingPool(name[(name.LastIndexOf('/') + 1)..], [.. servers])
        {
            Hash = RingNames.Hashes.First(word => word.Name == Text(inputs["hash"])).Hash,
            Distribution = RingNames.Distributions.First(word => word.Name == Text(inputs["distribution"]))
                .Distribution,
            HashTag = Text(inputs["hashTag"]) ?? "",
            IsRedis = true,
        };
        return new PoolRecord(name, place, proxies, ring)
        {
            Password = Text(inputs["password"]),
            Username = Text(inputs["username"]),
            Members = (inputs["members"] as JsonObject ?? []).ToImmutableDictionary(
                shard => shard.Key, shard => ShardMasters.ReadServers(Text(shard.Value) ?? "") ?? []),
        };
    }

    private static string? Text(JsonNode? node) => (node as JsonValue)?.ToString();
}
