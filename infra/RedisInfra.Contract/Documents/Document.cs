using System.Collections;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace RedisInfra.Contract.Documents;

/// <summary>
/// A record that is stored or sent as JSON, so that another version of RedisInfra may read it. The names of its
/// properties and enum values are its format: after a rename, keep the old name with
/// <see cref="JsonPropertyNameAttribute"/> or <see cref="JsonStringEnumMemberNameAttribute"/>.
/// </summary>
public interface IDocument
{
    /// <summary>Raise it for a change that older versions must not ignore. They then refuse the document.</summary>
    static virtual int Format => Document.FirstFormat;
}

/// <summary>
/// Reads and writes all documents. An unknown field is ignored, and an absent field keeps its default. A higher format
/// number, an unknown enum value or a missing parameter of a record makes a document unreadable.
/// </summary>
public static class Document
{
    internal const int FirstFormat = 1;

    private static readonly JsonSerializerOptions s_indented =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// The rules for all values. They use reflection, because generated code drops the default of an absent
    /// <see langword="init"/> property (dotnet/runtime issue 84484).
    /// </summary>
    public static JsonSerializerOptions Options { get; } = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false) },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { KeepOnlyData, RefuseNullItems } },
    };

    /// <summary>Writes a document on one line, without nulls and computed properties.</summary>
    public static string Write<T>(T document) where T : IDocument => ToJson(document).ToJsonString();

    /// <summary>Writes a document for people to read, with a final line break.</summary>
    public static string WriteIndented<T>(T document) where T : IDocument =>
        ToJson(document).ToJsonString(s_indented) + "\n";

    /// <summary>Reads a document, and never throws.</summary>
    /// <param name="text">Null only if the document doesn't exist. An empty string is a damaged document.</param>
    public static Parsed<T> Read<T>(string? text) where T : class, IDocument
    {
        if (text is null)
            return Parsed<T>.Absent;

        var format = Peek<Header>(text)?.Format;
        if (format > T.Format)
            return new(null, $"has format {format}, which needs a newer version of RedisInfra") { IsNewer = true };
        return Parsed<T>.Existing(format >= FirstFormat ? Peek<T>(text) : null);
    }

    /// <summary>Reads some fields of a document in any format; null if they can't be read.</summary>
    internal static T? Peek<T>(string text) where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(text, Options);
        }
        // The second exception is for a call that doesn't name its kind.
        catch (Exception exception) when (exception is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private static JsonObject ToJson<T>(T document) where T : IDocument
    {
        var json = JsonSerializer.SerializeToNode(document, Options)!.AsObject();
        json.Insert(0, "format", T.Format);
        return json;
    }

    private static void KeepOnlyData(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.ToList())
        {
            var isComputed = property.Set is null && property.AssociatedParameter is null;
            if (isComputed)
                type.Properties.Remove(property);

            // Nulls aren't written.
            if (property.IsSetNullable)
                property.IsRequired = false;
        }
    }

    /// <summary>The serializer only checks the nullability of properties.</summary>
    private static void RefuseNullItems(JsonTypeInfo type)
    {
        if (type.Kind != JsonTypeInfoKind.Enumerable)
            return;

        type.OnDeserialized = list =>
        {
            if (((IEnumerable)list).Cast<object?>().Contains(null))
                throw new JsonException("A list contains null.");
        };
    }

    /// <summary>The lines of a log are also for people, so they leave the first number out.</summary>
    private sealed record Header(int Format = FirstFormat);
}
