using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi.Experimental;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>Converts between the engine's property values and records.</summary>
internal static class InputValues
{
    private const double MaxExactInteger = 1L << 53;

    /// <summary>Reads one input or output. Returns the default value if it is absent or not fully known yet.</summary>
    /// <param name="bag">The inputs or outputs.</param>
    /// <param name="name">The name of the input, or of its property in the arguments.</param>
    /// <exception cref="DiagnosticException">The value is malformed.</exception>
    public static T? Read<T>(this PropertyBag bag, string name) =>
        bag.Read(name, typeof(T)) is T value ? value : default;

    /// <inheritdoc cref="Read{T}"/>
    public static object? Read(this PropertyBag bag, string name, Type type)
    {
        var value = bag.Find(KeyOf(name));
        return value is null || PropertyValues.HasUnknown(value) ? null : Require(bag, name, type);
    }

    /// <summary>
    /// Reads as much of an input as is known: unknown entries of maps and unknown items of lists are left out. Returns
    /// the default value if the input is absent or unknown as a whole.
    /// </summary>
    /// <exception cref="DiagnosticException">The value is malformed.</exception>
    public static T? ReadKnown<T>(this PropertyBag bag, string name)
    {
        var key = KeyOf(name);
        return bag.Find(key) is { } value ? bag.SetItem(key, KnownPart(value)).Read<T>(key) : default;
    }

    /// <summary>Reads one input or output that must be set and known.</summary>
    /// <exception cref="DiagnosticException">The value is absent or malformed.</exception>
    public static T Require<T>(this PropertyBag bag, string name) => (T)Require(bag, name, typeof(T));

    /// <summary>Converts a record, a list or a plain value to a property value.</summary>
    public static PropertyValue Write<T>(T value) => FromJson(SpecJson.Write(value));

    public static DiagnosticException Invalid(string name, string reason) => new(Finding(name, reason));

    public static Diagnostic Finding(string name, string reason) =>
        ProviderErrors.InvalidInput.At($"input \"{name}\"", "The provider can't read this input.", cause: reason);

    private static object Require(PropertyBag bag, string name, Type type)
    {
        var key = KeyOf(name);
        try
        {
            return SpecJson.Read(ToJson(bag.Find(key) ?? PropertyValue.Null), type);
        }
        catch (JsonException exception)
        {
            // The serializer's messages name types and paths, but never a value, which could be a secret.
            throw Invalid(key, exception.Message);
        }
    }

    /// <summary>The engine's key for a property of the arguments. A key is returned as it is.</summary>
    private static string KeyOf(string name) => JsonNamingPolicy.CamelCase.ConvertName(name);

    private static PropertyValue KnownPart(PropertyValue value)
    {
        if (value.TryGetMap(out var map))
            return new(map.ToImmutableDictionary(entry => entry.Key, entry => KnownPart(entry.Value)));
        if (value.TryGetArray(out var items))
            return PropertyValues.List(items.Where(item => !PropertyValues.HasUnknown(item)));
        return value.IsComputed ? PropertyValue.Null : value;
    }

    /// <summary>Keys are sorted, so that the same value gives the same string in every process.</summary>
    private static JsonNode? ToJson(PropertyValue value)
    {
        if (value.TryGetMap(out var map))
        {
            var entries = map.Where(entry => !entry.Value.IsNull).OrderBy(entry => entry.Key, StringComparer.Ordinal);
            return new JsonObject(entries.Select(entry => KeyValuePair.Create(entry.Key, ToJson(entry.Value))));
        }

        if (value.TryGetArray(out var items))
            return new JsonArray([.. items.Select(ToJson)]);
        if (value.TryGetNumber(out var number))
            return ToJson(number);
        if (value.TryGetBool(out var flag))
            return flag;
        return value.TryGetString(out var text) ? text : null;
    }

    /// <summary>A large double would be written with an exponent, which can't be read as an integer.</summary>
    private static JsonValue ToJson(double number)
    {
        var isInteger = double.IsInteger(number) && Math.Abs(number) <= MaxExactInteger;
        return isInteger ? JsonValue.Create((long)number) : JsonValue.Create(number);
    }

    private static PropertyValue FromJson(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Object =>
            new(json.EnumerateObject().ToImmutableDictionary(entry => entry.Name, entry => FromJson(entry.Value))),
        JsonValueKind.Array => PropertyValues.List(json.EnumerateArray().Select(FromJson)),
        JsonValueKind.Number => new(json.GetDouble()),
        JsonValueKind.True or JsonValueKind.False => new(json.GetBoolean()),
        JsonValueKind.String => new(json.GetString()!),
        _ => PropertyValue.Null,
    };
}
