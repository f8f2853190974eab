using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json.Nodes;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Stacks.Reading;

namespace RedisInfra.Provider.Construction;

/// <summary>
/// Describes the components for the generators of SDKs: by reflection, with the keys and the documentation of a stack
/// file. A new argument or output needs no line here. The provider's own resources are left out: only components
/// declare them, and the engine needs no schema for that.
/// </summary>
internal sealed class PackageSchema
{
    private static readonly Dictionary<Type, string> s_scalars = new()
    {
        [typeof(string)] = "string",
        [typeof(TimeSpan)] = "string",
        [typeof(bool)] = "boolean",
        [typeof(int)] = "integer",
    };

    private static readonly Type[] s_lists = [typeof(InputList<>), typeof(List<>), typeof(ImmutableArray<>)];

    private readonly ArgumentDocs _docs =
        new(typeof(PackageSchema).Assembly.GetManifestResourceStream("RedisInfra.Components.xml")!);

    private readonly JsonObject _types = [];

    /// <summary>The inputs of the component that is being described.</summary>
    private Group _inputs = new();

    /// <summary>The schema as JSON.</summary>
    /// <param name="downloadUrl">Where generated SDKs get the provider; null if it isn't published.</param>
    public static string Write(string? downloadUrl)
    {
        var schema = new PackageSchema();
        var resources = new JsonObject();
        foreach (var component in Component.All)
            resources[component.Token] = schema.Describe(component);
        var package = new JsonObject
        {
            ["name"] = "redisinfra",
            // Without a namespace, generated SDKs are named like Pulumi's own packages: @pulumi/redisinfra.
            ["namespace"] = "redisinfra",
            ["version"] = PackageRelease.Version,
            ["description"] = "Redis on Kubernetes that scales without losing a key.",
            ["license"] = "Apache-2.0",
            ["types"] = schema._types,
            ["resources"] = resources,
            ["provider"] = Scalar("object"),
            // With respectSchemaVersion, an SDK asks for exactly the provider from which it was generated.
            ["language"] = new JsonObject
            {
                ["nodejs"] = new JsonObject { ["respectSchemaVersion"] = true },
                ["python"] = new JsonObject { ["respectSchemaVersion"] = true, ["packageName"] = "pulumi_redisinfra" },
            },
        };
        if (downloadUrl is not null)
            package["pluginDownloadURL"] = downloadUrl;
        return package.ToJsonString();
    }

    private static JsonObject Scalar(string type) => new() { ["type"] = type };

    private static JsonObject MapOf(JsonObject values) =>
        new() { ["type"] = "object", ["additionalProperties"] = values };

    private static JsonObject OneOf(params JsonNode[] types) => new() { ["oneOf"] = new JsonArray(types) };

    private JsonObject Describe(Component component)
    {
        _inputs = new Group();
        Add(component.ArgsType, _inputs);

        var outputs = new Group();
        foreach (var (name, property) in component.Outputs)
        {
            var output = TypeOf(property.PropertyType, isPlain: false);
            output["description"] = _docs.Read(property, "summary");
            if (property.IsDefined(typeof(SecretAttribute)))
                output["secret"] = true;
            outputs.Properties[name] = output;
            var valueType = new NullabilityInfoContext().Create(property).GenericTypeArguments[0];
            if (valueType.ReadState is NullabilityState.NotNull)
                outputs.Required.Add((JsonNode)name);
        }

        return new()
        {
            ["isComponent"] = true,
            ["description"] = _docs.Read(component.Type),
            ["inputProperties"] = _inputs.Properties,
            ["requiredInputs"] = _inputs.Required,
            ["properties"] = outputs.Properties,
            ["required"] = outputs.Required,
        };
    }

    /// <summary>
    /// Adds the keys of a type's arguments. Nested keys ("outer.inner") are added last, so that their group exists by
    /// then.
    /// </summary>
    private void Add(Type type, Group group)
    {
        foreach (var argument in Keys.ArgumentsOf(type).OrderBy(argument => Keys.NameOf(argument).Contains('.')))
        {
            var key = Keys.NameOf(argument);
            var input = InputOf(argument);
            if (key.StartsWith('/'))
                _inputs.Properties[key[1..]] = input;
            else if (key.Split('.') is [var outer, var inner])
                PropertiesOf(type, group, outer)[inner] = input;
            else
                group.Properties[key] = group.Properties[key] is JsonObject other ? Either(other, input) : input;
            if (Keys.IsNeeded(argument))
                group.Required.Add((JsonNode)key);
        }

        // Two arguments can share a key.
        static JsonObject Either(JsonObject first, JsonObject second)
        {
            var either = OneOf(first.DeepClone(), second);
            either["description"] = $"{first["description"]} {second["description"]}";
            return either;
        }
    }

    private JsonNode PropertiesOf(Type owner, Group group, string key)
    {
        if (group.Properties[key] is null)
        {
            var name = NameOf(owner) + Capitalized(key);
            group.Properties[key] = Declare(name, new Group().AsType(ArgumentDocs.OfKeyGroup(key)), isPlain: true);
            group.Properties[key]!["description"] = ArgumentDocs.OfKeyGroup(key);
        }

        return _types[((string)group.Properties[key]!["$ref"]!)["#/types/".Length..]]!["properties"]!;
    }

    private JsonObject InputOf(PropertyInfo argument)
    {
        var isPlain = !ComponentInputs.IsInput(argument.PropertyType);
        var input = TypeOf(argument, isPlain);
        var value = _docs.Read(argument, "value");
        if (Keys.IsNeeded(argument))
            value = ArgumentDocs.WithoutDefault(value);
        if (Keys.NoneOf(argument) is { } none)
        {
            value = ArgumentDocs.WithNone(value, $"\"{none}\"");
            if ((string?)input["type"] != "string")
                input = OneOf(input, Declare("Disabled", Disabled(none), isPlain));
        }

        input["description"] = $"{_docs.Read(argument, "summary")} {value}".Trim();
        if (isPlain)
            input["plain"] = true;
        if (Keys.IsPassword(argument))
            input["secret"] = true;
        return input;
    }

    private JsonObject TypeOf(PropertyInfo argument, bool isPlain)
    {
        if (argument.Name == nameof(TwemproxyPoolArgs.Pools))
            return MapOf(TypeOf(argument.PropertyType.GenericTypeArguments[0], isPlain));
        return TypeOf(argument.PropertyType, isPlain);
    }

    private JsonObject TypeOf(Type type, bool isPlain)
    {
        var described = type switch
        {
            _ when s_scalars.TryGetValue(type, out var scalar) => Scalar(scalar),
            { IsGenericType: true } => GenericTypeOf(type.GetGenericTypeDefinition(), type.GenericTypeArguments[^1]),
            // Kubernetes' own types: a reference to them would make this schema need the Kubernetes provider's schema.
            _ when type.Assembly != typeof(RedisInfraArgs).Assembly => new() { ["$ref"] = "pulumi.json#/Any" },
            _ => Declare(NameOf(type), type.IsEnum ? ChoiceOf(type) : GroupOf(type), isPlain),
        };
        if (isPlain)
            described["plain"] = true;
        return described;

        JsonObject GenericTypeOf(Type kind, Type item)
        {
            var itemType = TypeOf(item, isPlain);
            if (s_lists.Contains(kind))
                return new() { ["type"] = "array", ["items"] = itemType };
            var isMap = kind == typeof(InputMap<>) || type.GenericTypeArguments.Length == 2;
            return isMap ? MapOf(itemType) : itemType;
        }
    }

    /// <summary>An enum with the one word that stands for null.</summary>
    private static JsonObject Disabled(string word) => new()
    {
        ["type"] = "string",
        ["description"] = "Switches a setting off.",
        ["enum"] = new JsonArray(new JsonObject { ["name"] = Capitalized(word), ["value"] = word }),
    };

    private static string Capitalized(string word) => char.ToUpperInvariant(word[0]) + word[1..];

    private JsonObject ChoiceOf(Type type) => new()
    {
        ["type"] = "string",
        ["description"] = _docs.Read(type),
        ["enum"] = new JsonArray([.. Keys.WordsOf(type).Select(choice => new JsonObject
        {
            ["name"] = $"{choice.Value}",
            ["value"] = choice.Word,
            ["description"] = _docs.Read((Enum)choice.Value),
        })]),
    };

    /// <summary>
    /// Describes a type as a group of keys. An abstract type gets one key for each of its nested types.
    /// </summary>
    private JsonObject GroupOf(Type type)
    {
        var group = new Group();
        if (!type.IsAbstract)
            Add(type, group);
        foreach (var kind in type.IsAbstract ? type.GetNestedTypes() : [])
        {
            var input = TypeOf(kind, isPlain: true);
            input["description"] = _docs.Read(kind);
            group.Properties[Keys.InCamelCase(kind.Name)] = input;
        }

        return group.AsType(_docs.Read(type));
    }

    private JsonObject Declare(string name, JsonObject type, bool isPlain)
    {
        var token = $"redisinfra:index:{name}";
        _types[token] = type;
        return new() { ["$ref"] = $"#/types/{token}", ["plain"] = isPlain };
    }

    /// <summary>Removes the suffix "Args", because the SDK generators add it.</summary>
    private static string NameOf(Type type) => type.DeclaringType?.Name
        + (type.Name.EndsWith("Args", StringComparison.Ordinal) ? type.Name[..^"Args".Length] : type.Name);

    private sealed class Group
    {
        public JsonObject Properties { get; } = [];

        public JsonArray Required { get; } = [];

        public JsonObject AsType(string description) => new()
        {
            ["type"] = "object",
            ["description"] = description,
            ["properties"] = Properties,
            ["required"] = Required,
        };
    }
}
