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
}
