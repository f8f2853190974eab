using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Cli.Status;

/// <summary>A cluster in a stack's state: its members, and how to reach them.</summary>
internal sealed record TopologyRecord
{
    public const string ResourceType = "redisinfra:index:ClusterTopology";

    public required string Name { get; init; }

    public required ImmutableArray<Member> Members { get; init; }

    /// <summary>The password in clear; it is only sent to Redis.</summary>
    public string? Password { get; init; }

    public string? Username { get; init; }

    /// <summary>The cluster and the namespace of the pods; null: members are reached at their host and port.</summary>
    public PodPlace? Pods { get; init; }

    public override string ToString() => $"{Name}: {Members.Length} members";

    /// <summary>Reads the inputs of a ClusterTopology, secrets in clear.</summary>
    public static TopologyRecord Parse(JsonObject inputs)
    {
        return new TopologyRecord
        {
            Name = Text(inputs, "clusterName") ?? "",
            Members = [.. (inputs["members"] as JsonArray ?? []).OfType<JsonObject>().Select(ParseMember)],
            Password = Text(inputs, "password"),
            Username = Text(inputs, "username"),
            Pods = PodPlace.Read(inputs["kubernetes"]),
        };
    }

    private static Member ParseMember(JsonObject member) => new(
        Text(member, "name") ?? "", Number(member, "shard"), Number(member, "index"), Text(member, "host") ?? "",
        Number(member, "port"));

    private static string? Text(JsonObject of, string name) => of[name] is JsonValue v ? v.ToString() : null;

    // All numbers of a state are doubles.
    private static int Number(JsonObject of, string name) => of[name] is JsonValue v ? (int)v.GetValue<double>() : 0;
}
