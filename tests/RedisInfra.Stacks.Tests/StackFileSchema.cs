using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Stacks.Tests;

/// <summary>
/// Writes docs/stack-file.schema.json, with which editors complete and check stack files. It knows keys and their
/// types, and leaves limits and missing keys to the preview. It must accept whatever the reader accepts.
/// </summary>
internal sealed class StackFileSchema(StackKeys keys)
{
    private const string RedisKey = "redis-infra:redis";

    private static readonly JsonSerializerOptions s_format =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly JsonObject _definitions = new()
    {
        // Pulumi decrypts a secret to a string, so a secret can stand wherever a string can.
        ["secret"] = new JsonObject
        {
            ["type"] = "object",
            ["properties"] = new JsonObject { ["secure"] = OfType("string") },
            ["required"] = new JsonArray("secure"),
            ["additionalProperties"] = false,
            ["doNotSuggest"] = true,
        },
    };

    public string Text()
    {
        var config = new JsonObject { [RedisKey] = Deployments() };
        foreach (var key in StackKeys.OfStack)
            config[key.Name] = Described(key, key.Shape is Shape.Group group ? OrJsonText(Refer(group)) : []);

        // An imported environment may set the topology. Only without one does a missing key mean the default.
        var withDefault = IfThen(Without(keys.TopologyKey.Name), Refer(keys.Deployments[0]));
        var allWithDefault = new JsonObject { ["additionalProperties"] = withDefault };
        var schema = new JsonObject
        {
            // Older versions of yaml-language-server support no later draft.
            ["$schema"] = "http://json-schema.org/draft-07/schema#",
            ["$comment"] = "StackFileSchemaTests generates this file: UPDATE_SNAPSHOTS=1 writes it.",
            ["description"] = "A stack file of RedisInfra.",
            ["properties"] = new JsonObject { ["config"] = new JsonObject { ["properties"] = config } },
            ["if"] = Without("environment"),
            ["then"] = With("config", With(RedisKey, allWithDefault)),
            ["definitions"] = _definitions,
        };
        return schema.ToJsonString(s_format) + "\n";
    }

    private JsonObject Deployments()
    {
        var topology = keys.TopologyKey;
        var deployment = OfType("object");
        deployment["properties"] = new JsonObject { [topology.Name] = Describe(topology) };
        deployment["allOf"] = ArrayOf(keys.Deployments.Select(group =>
        {
            var isNamed = With(topology.Name, new JsonObject { ["const"] = group.Name });
            isNamed["required"] = new JsonArray(topology.Name);
            return IfThen(isNamed, Refer(group));
        }));

        var deployments = OrJsonText(MapOf(deployment));
        deployments["description"] = "The deployments, each below its name.";
        return deployments;
    }

    private JsonObject Describe(StackKey key)
    {
        var value = Describe(key.Shape);
        return Described(key, key.None is null ? value : AnyOf(value, OrSecret(Words([key.None]))));
    }

    private JsonObject Describe(Shape shape) => shape switch
    {
        Shape.Scalar scalar => Describe(scalar),
        Shape.Choice choice => Describe(choice),
        Shape.ListOf list => new JsonObject { ["type"] = "array", ["items"] = Describe(list.Item) },
        // The values of labels and directives may be numbers.
        Shape.MapOf map => MapOf(Describe(map.Item == Shape.Scalar.Text ? Shape.Scalar.Amount : map.Item)),
        Shape.Group group => Refer(group),
        _ => OfType("object"),
    };

    private JsonObject Describe(Shape.Scalar scalar)
    {
        if (scalar == Shape.Scalar.Flag)
            return OfType("boolean");
        if (scalar == Shape.Scalar.Number)
            return new JsonObject { ["type"] = "integer", ["minimum"] = 0 };

        var text = OfType("string");
        if (scalar == Shape.Scalar.Amount)
            text["type"] = new JsonArray("string", "number");
        if (scalar == Shape.Scalar.Duration)
        {
            text["pattern"] = "^[0-9.]+(ms|s|m|h|d)$";
            text["errorMessage"] = "Write a duration with its unit, like 500ms, 15s or 2m.";
        }

        _definitions[scalar.Name] ??= OrSecret(text);
        return Refer(scalar.Name);
    }

    private static JsonObject Describe(Shape.Choice choice)
    {
        var words = Words(choice.Words.Select(word => word.Word));
        words["enumDescriptions"] = ArrayOf(choice.Words.Select(word => (JsonNode)word.Meaning));
        return OrSecret(words);
    }

    private JsonObject Refer(Shape.Group group)
    {
        _definitions[group.Name] ??= Define(group);
        return Refer(group.Name);
    }

    private JsonObject Define(Shape.Group group)
    {
        var properties = new JsonObject();
        foreach (var forms in group.Keys.GroupBy(key => key.Name, Describe))
            properties[forms.Key] = forms.Count() == 1 ? forms.Single() : AnyOf([.. forms]);

        // Keys that exclude each other get no maxProperties, with which yaml-language-server would complete none.
        var definition = OfType("object");
        definition["properties"] = properties;
        definition["additionalProperties"] = false;
        return definition;
    }

    private static JsonObject Described(StackKey key, JsonObject value)
    {
        var initial = key.Default is null ? "" : $"\n\nDefault: {key.Default}";
        var change = key.Change is null ? "" : $"\n\nWhen changed: {key.Change}";
        value.Insert(0, "description", key.Meaning + initial + change);
        return value;
    }

    /// <summary>A whole value of the configuration may also be a string with JSON in it.</summary>
    private JsonObject OrJsonText(JsonObject value) => AnyOf(value, Describe(Shape.Scalar.Text));

    private static JsonObject OrSecret(JsonObject value) => AnyOf(value, Refer("secret"));

    private static JsonObject Refer(string definition) => new() { ["$ref"] = $"#/definitions/{definition}" };

    private static JsonObject OfType(string type) => new() { ["type"] = type };

    private static JsonObject Words(IEnumerable<string> words) =>
        new() { ["type"] = "string", ["enum"] = ArrayOf(words.Select(word => (JsonNode)word)) };

    private static JsonObject MapOf(JsonObject value) =>
        new() { ["type"] = "object", ["additionalProperties"] = value };

    private static JsonObject AnyOf(params JsonObject[] values) => new() { ["anyOf"] = ArrayOf(values) };

    private static JsonObject With(string key, JsonObject value) =>
        new() { ["properties"] = new JsonObject { [key] = value } };

    private static JsonObject Without(string key) =>
        new() { ["not"] = new JsonObject { ["required"] = new JsonArray(key) } };

    private static JsonObject IfThen(JsonObject condition, JsonObject consequence) =>
        new() { ["if"] = condition, ["then"] = consequence };

    private static JsonArray ArrayOf(IEnumerable<JsonNode> items) => [.. items];
}
