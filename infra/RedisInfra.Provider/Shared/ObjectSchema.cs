using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The properties of a resource or of an object in its inputs: for the package's schema, and for
/// <see cref="InputReader"/>, which refuses others and asks for those that are required.
/// </summary>
/// <param name="Name">Its name: "ClusterDrain".</param>
/// <param name="Description">The purpose of a resource.</param>
internal sealed record ObjectSchema(string Name, string Description = "")
{
    /// <summary>The output with the identity of the cluster, which all resources that are in one have.</summary>
    public const string ClusterIdentityName = "clusterIdentity";

    /// <summary>Properties that must be given.</summary>
    public ImmutableArray<(string Name, JsonObject Schema)> Required { get; init; } = [];

    /// <summary>Properties that may be absent.</summary>
    public ImmutableArray<(string Name, JsonObject Schema)> Optional { get; init; } = [];

    /// <summary>The outputs of a resource beside its inputs.</summary>
    public ImmutableArray<(string Name, JsonObject Schema)> Outputs { get; init; } = [];

    /// <summary>
    /// The input whose change replaces the resource, as a change of its namespace does; null for none.
    /// </summary>
    public string? Identity { get; init; }

    public string Token => $"redisinfra:index:{Name}";

    public JsonObject Reference => new() { ["$ref"] = $"#/types/{Token}" };

    public IEnumerable<(string Name, JsonObject Schema)> Inputs => Required.Concat(Optional);

    private IEnumerable<(string Name, JsonObject Schema)> Recorded => Inputs.Any(input => input.Name == "kubernetes")
        ? [(ClusterIdentityName, SchemaBuilder.Text("The identity of the cluster that it was deployed to."))]
        : [];

    public JsonObject AsType() => new()
    {
        ["type"] = "object",
        ["properties"] = Properties(Inputs),
        ["required"] = Names(Required),
    };

    public JsonObject AsResource() => new()
    {
        ["description"] = Description,
        ["inputProperties"] = Properties(Inputs),
        ["requiredInputs"] = Names(Required),
        ["properties"] = Properties(Inputs.Concat(Outputs).Concat(Recorded)),
        ["required"] = Names(Required.Concat(Outputs)),
    };

    private static JsonObject Properties(IEnumerable<(string Name, JsonObject Schema)> properties) =>
        new(properties.Select(one => KeyValuePair.Create(one.Name, (JsonNode?)one.Schema.DeepClone())));

    private static JsonArray Names(IEnumerable<(string Name, JsonObject Schema)> properties) =>
        [.. properties.Select(one => JsonValue.Create(one.Name))];
}
