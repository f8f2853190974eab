using System.Text.Json.Nodes;

namespace RedisInfra.Model.Takeover.Services;

/// <summary>A Service of an alias, as it was before the switch.</summary>
/// <param name="Manifest">The object, without the fields that the API server maintains.</param>
public sealed record OldService(string Namespace, string Name, JsonObject Manifest);
