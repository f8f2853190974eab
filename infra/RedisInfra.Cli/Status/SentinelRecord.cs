using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Admin.Nodes;
using RedisInfra.Model.Addresses;
using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Cli.Status;

/// <summary>A set with Sentinels in a stack's state: its members, and how to reach them.</summary>
internal sealed record SentinelRecord
{
    public const string ResourceType = "redisinfra:index:SentinelTopology";

    public required DeclaredSet Set { get; init; }

    public required ClusterAccess Servers { get; init; }

    public required ClusterAccess Sentinels { get; init; }

    /// <summary>The cluster and the namespace of the pods; null: all are reached at their host and port.</summary>
    public PodPlace? Pods { get; init; }

    public override string ToString() => Set.Where;

    /// <summary>Reads the inputs of a SentinelTopology, secrets in clear.</summary>
    public static SentinelRecord Parse(JsonObject inputs)
    {
        return new SentinelRecord
        {
            Set = new DeclaredSet(Text(inputs, "masterName") ?? "", Members(inputs, "members"),
                Members(inputs, "sentinels"), Number(inputs, "quorum")),
            Servers = new ClusterAccess
            {
                User = Text(inputs, "username"),
                Password = Text(inputs, "password"),
            },
            Sentinels = new ClusterAccess
            {
                User = Text(inputs, "sentinelUsername"),
                Password = Text(inputs, "sentinelPassword"),
            },
            Pods = PodPlace.Read(inputs["kubernetes"]),
        };
    }

    private static ImmutableArray<DeclaredMember> Members(JsonObject inputs, string name) =>
    [
        .. (inputs[name] as JsonArray ?? []).OfType<JsonObject>().Select(one => new DeclaredMember(
            Text(one, "name") ?? "", new ServerAddress(Text(one, "host") ?? "", Number(one, "port")).ToString())),
    ];

    private static string? Text(JsonObject of, string name) => of[name] is JsonValue value ? value.ToString() : null;

    // All numbers of a state are doubles.
    private static int Number(JsonObject of, string name) =>
        of[name] is JsonValue value ? (int)value.GetValue<double>() : 0;
}
