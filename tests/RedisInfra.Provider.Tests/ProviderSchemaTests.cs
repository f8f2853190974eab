using System.Text.Json.Nodes;
using Pulumi.Experimental.Provider;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests;

/// <summary>What <c>pulumi package get-schema</c> and the generators of SDKs refuse.</summary>
public sealed class ProviderSchemaTests
{
    private static readonly string[] s_reserved = ["id", "urn", "pulumi"];
    private static readonly string[] s_simple = ["boolean", "integer", "number", "string"];

    [Fact]
    public async Task GetSchema_EveryType_CanBeRead()
    {
        var provider = new RedisInfraProvider(new FakeEngine(), ProviderEnvironment.System(default));
        var schema = JsonNode.Parse((await provider.GetSchema(new GetSchemaRequest(0, "", ""), default)).Schema!)!;
        var (types, resources) = (schema["types"]!.AsObject(), schema["resources"]!.AsObject());

        Assert.Matches(@"^\d+\.\d+\.\d+$", (string?)schema["version"]);
        Assert.Empty(types.Select(type => type.Key).Intersect(resources.Select(type => type.Key)));
        foreach (var (token, type) in types)
            CheckObject(token, type!, "properties", "required");
        foreach (var (token, resource) in resources)
        {
            Assert.NotEqual("", (string?)resource!["description"]);
            CheckObject(token, resource, "inputProperties", "requiredInputs");
            CheckObject(token, resource, "properties", "required");
            Assert.Empty(resource["properties"]!.AsObject().Select(property => property.Key).Intersect(s_reserved));
        }

        void CheckObject(string token, JsonNode type, string properties, string required)
        {
            Assert.Matches("^redisinfra:index:[A-Z][A-Za-z]*$", token);
            var names = type[properties]!.AsObject();
            Assert.All(type[required]!.AsArray(), name => Assert.Contains((string)name!, names));
            foreach (var (_, property) in names)
                CheckType(property!);
        }

        void CheckType(JsonNode type)
        {
            if ((string?)type["$ref"] == "pulumi.json#/Any")
                return;
            if ((string?)type["$ref"] is { } reference)
                Assert.Contains(reference["#/types/".Length..], types);
            else if ((string?)type["type"] == "array")
                CheckType(type["items"]!);
            else if ((string?)type["type"] == "object")
                CheckType(type["additionalProperties"]!);
            else
                Assert.Contains((string?)type["type"], s_simple);
        }
    }
}
