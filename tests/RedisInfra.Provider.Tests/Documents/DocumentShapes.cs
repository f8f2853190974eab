using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using RedisInfra.Contract.Documents;

namespace RedisInfra.Provider.Tests.Documents;

/// <summary>Finds all documents of the product, and says how the serializer sees them.</summary>
internal static class DocumentShapes
{
    private static readonly string[] s_projects = ["Contract", "Agent", "Model", "Admin", "Kubernetes"];

    public static IReadOnlyDictionary<string, Type> All { get; } = s_projects
        .Select(project => Assembly.Load($"RedisInfra.{project}"))
        .Append(typeof(Provider.Backups.RestoreRecord).Assembly)
        .SelectMany(assembly => assembly.GetTypes())
        .Where(type => type.IsClass && type.IsAssignableTo(typeof(IDocument)))
        .ToDictionary(type => $"{type.DeclaringType?.Name}.{type.Name}".TrimStart('.'));

    /// <summary>One line for each field, enum and kind of call that a type contains.</summary>
    public static IEnumerable<string> NamesIn(Type type) => Reachable(type, []).SelectMany(Describe);

    /// <summary>A value in which every field is set.</summary>
    /// <param name="type">The value's type.</param>
    /// <param name="parents">The types around it. A field that would repeat one of them is left out.</param>
    public static JsonNode SampleOf(Type type, params Type[] parents)
    {
        var shape = ShapeOf(type);
        if (shape.PolymorphismOptions is { } kinds)
        {
            var call = SampleOf(kinds.DerivedTypes[0].DerivedType).AsObject();
            call.Insert(0, kinds.TypeDiscriminatorPropertyName, $"{kinds.DerivedTypes[0].TypeDiscriminator}");
            return call;
        }

        Type[] path = [.. parents, type];
        return shape.Kind switch
        {
            JsonTypeInfoKind.Object => new JsonObject(shape.Properties
                .Where(field => !path.Contains(field.PropertyType))
                .ToDictionary(field => field.Name, field => (JsonNode?)SampleOf(field.PropertyType, path))),
            JsonTypeInfoKind.Enumerable => new JsonArray(SampleOf(shape.ElementType!, path)),
            JsonTypeInfoKind.Dictionary =>
                new JsonObject { [$"{SampleOf(shape.KeyType!)}"] = SampleOf(shape.ElementType!, path) },
            _ => PlainSampleOf(shape.Type),
        };
    }

    private static JsonNode PlainSampleOf(Type type) => type.Name switch
    {
        _ when type.IsEnum => ValuesOf(type).Last(),
        nameof(String) or "Byte[]" => "text",
        nameof(Boolean) => true,
        nameof(DateTimeOffset) => "2027-01-01T00:00:00+00:00",
        nameof(TimeSpan) => "00:00:07",
        nameof(JsonObject) or nameof(JsonNode) or nameof(JsonElement) => new JsonObject(),
        _ => 7,
    };

    private static JsonTypeInfo ShapeOf(Type type) =>
        Document.Options.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);

    private static IEnumerable<string> ValuesOf(Type type) => Enum.GetValues(type).Cast<object>()
        .Select(value => $"{JsonSerializer.SerializeToNode(value, Document.Options)}");

    private static IEnumerable<JsonTypeInfo> Reachable(Type type, HashSet<Type> seen)
    {
        if (!seen.Add(type))
            return [];
        var shape = ShapeOf(type);
        Type?[] parts =
        [
            shape.KeyType, shape.ElementType, .. shape.Properties.Select(field => field.PropertyType),
            .. shape.PolymorphismOptions?.DerivedTypes.Select(kind => kind.DerivedType) ?? [],
        ];
        return [shape, .. parts.OfType<Type>().SelectMany(part => Reachable(part, seen))];
    }

    private static IEnumerable<string> Describe(JsonTypeInfo shape)
    {
        IEnumerable<string> names =
        [
            .. shape.Properties.Select(field => field.IsRequired ? $"{field.Name} (required)" : field.Name),
            .. shape.Type.IsEnum ? ValuesOf(shape.Type) : [],
            .. shape.PolymorphismOptions?.DerivedTypes.Select(kind => $"{kind.TypeDiscriminator}") ?? [],
        ];
        return names.Select(name => $"{shape.Type.Name}: {name}");
    }
}
