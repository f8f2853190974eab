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

    /// <summary>One line for each field, value of an enum and kind of call, and what each record requires.</summary>
    /// <param name="type">The type of the value at <paramref name="path"/>.</param>
    /// <param name="parents">The types around it.</param>
    public static IEnumerable<string> NamesIn(Type type, string path, params Type[] parents)
    {
        var shape = ShapeOf(type);
        if (parents.Contains(type))
            return [path];
        if (shape.Type.IsEnum)
            return ValuesOf(shape.Type).Select(value => $"{path} = {value}");
        if (shape.PolymorphismOptions is { } kinds)
            return kinds.DerivedTypes.SelectMany(kind => Inside(kind.DerivedType, $"({kind.TypeDiscriminator})"));

        var required = shape.Properties.Where(field => field.IsRequired).Select(field => field.Name).Order();
        return shape.Kind switch
        {
            JsonTypeInfoKind.Object => shape.Properties
                .SelectMany(field => Inside(field.PropertyType, $".{field.Name}"))
                .Append($"{path} requires [{string.Join(' ', required)}]"),
            JsonTypeInfoKind.Enumerable => Inside(shape.ElementType!, "[]"),
            JsonTypeInfoKind.Dictionary => [.. Inside(shape.KeyType!, ".KEY"), .. Inside(shape.ElementType!, ".*")],
            _ => [path],
        };

        IEnumerable<string> Inside(Type part, string step) => NamesIn(part, path + step, [.. parents, type]);
    }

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
}
