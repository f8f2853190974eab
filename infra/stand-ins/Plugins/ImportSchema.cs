using System.Text.Json;
using Pulumi.Experimental.Provider;

namespace RedisInfra.StandIns.Plugins;

/// <summary>The least of a schema with which <c>pulumi import</c> prints code: resources with untyped inputs.</summary>
internal static class ImportSchema
{
    public static GetSchemaResponse For(string name, IEnumerable<string> types, IEnumerable<string> inputs)
    {
        var any = new Dictionary<string, string> { ["$ref"] = "pulumi.json#/Any" };
        var resource = new { inputProperties = inputs.ToDictionary(input => input, _ => any) };
        var resources = types.ToDictionary(type => type, _ => resource);
        return new() { Schema = JsonSerializer.Serialize(new { name, resources }) };
    }
}
