using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>Reads one map of inputs and collects errors with their property paths. Unknown values pass.</summary>
internal sealed class InputReader
{
    private readonly ObjectSchema _schema;
    private readonly PropertyBag _bag;
    private readonly string _path;
    private readonly List<CheckFailure> _failures;
    private readonly PropertyBag _other;

    /// <summary>Refuses properties that don't exist, and a map without those that are required.</summary>
    /// <param name="schema">The properties.</param>
    /// <param name="bag">Their values.</param>
    /// <param name="failures">Receives the errors.</param>
    /// <param name="path">The map's path in the inputs; empty for the inputs themselves.</param>
    /// <param name="other">During an update, the old inputs for the new ones, and the new ones for the old.</param>
    public InputReader(
        ObjectSchema schema, PropertyBag bag, List<CheckFailure> failures, string path = "", PropertyBag? other = null)
    {
        (_schema, _bag, _path, _failures, _other) = (schema, bag, path, failures, other ?? PropertyBag.Empty);
        var known = schema.Inputs.ToList();
        // The engine adds properties of its own to inputs, such as __defaults.
        foreach (var name in bag.Keys.Except(known).Order(StringComparer.Ordinal))
        {
            if (!name.StartsWith("__", StringComparison.Ordinal))
                Fail(name, "RI3102", $"there is no such property; known are {string.Join(", ", known)}");
        }

        foreach (var name in schema.Required)
        {
            if (bag.Find(name) is null)
                Fail(name, "RI3103", "is required");
        }
    }

    /// <summary>
    /// Whether all inputs are valid and known. <c>workloads</c> may be unknown: it only has to change.
    /// </summary>
    public bool IsComplete => _failures.Count == 0
        && !_bag.Any(entry => entry.Key != "workloads" && PropertyValues.HasUnknown(entry.Value));

    /// <summary>Reads the inputs of a resource that has an input record; null if they are malformed or unknown.
    /// </summary>
    public Inputs<TSpec>? ReadRecord<TSpec>()
    {
        try
        {
            return IsComplete ? new Inputs<TSpec>(_bag, _other) : null;
        }
        catch (DiagnosticException exception)
        {
            _failures.Add(new CheckFailure("", exception.Message));
            return null;
        }
    }

    /// <summary>The path of a property of this map: <c>members[2].port</c>.</summary>
    public string PathOf(string name) => _path.Length == 0 ? name : $"{_path}.{name}";

    public void Fail(string name, string code, string reason) =>
        _failures.Add(new CheckFailure(PathOf(name), $"{code} {reason}"));

    public void Fail(string name, Diagnostic found) =>
        _failures.Add(new CheckFailure(PathOf(name), found.ToString()));

    public string? Text(string name)
    {
        if (Find(name) is not { } value)
            return null;
        if (value.TryGetString(out var text))
            return text;
        Fail(name, "RI3103", "must be a string");
        return null;
    }

    /// <summary>
    /// The login that servers may also have: during an update, they have the old one first, then the new one.
    /// </summary>
    public Login? OtherLogin(string user, string password)
    {
        return Other(password) is { } secret ? new(Other(user), secret) : null;

        string? Other(string name) => _other.Find(name)?.TryGetString(out var text) is true ? text : null;
    }

    public int? Number(string name, int min, int max)
    {
        if (Find(name) is not { } value)
            return null;
        if (value.TryGetNumber(out var number) && number == Math.Floor(number) && number >= min && number <= max)
            return (int)number;
        Fail(name, "RI3103", $"must be a whole number from {min} to {max}");
        return null;
    }

    public bool? Flag(string name)
    {
        if (Find(name) is not { } value)
            return null;
        if (value.TryGetBool(out var flag))
            return flag;
        Fail(name, "RI3103", "must be true or false");
        return null;
    }

    public InputReader? Map(string name)
    {
        if (Find(name) is not { } value)
            return null;
        if (value.TryGetMap(out var map))
            return new InputReader(_schema.Inner(name), map, _failures, PathOf(name));
        Fail(name, "RI3103", "must be an object");
        return null;
    }

    /// <summary>A list of maps, or null when it is absent, wrong, or not known yet.</summary>
    public List<InputReader>? Maps(string name)
    {
        if (Find(name) is not { } value)
            return null;
        if (!value.TryGetArray(out var items))
        {
            Fail(name, "RI3103", "must be a list");
            return null;
        }
        var readers = new List<InputReader>();
        for (var i = 0; i < items.Length; i++)
        {
            if (items[i].TryGetMap(out var map))
                readers.Add(new InputReader(_schema.Inner(name), map, _failures, $"{PathOf(name)}[{i}]"));
            else if (!items[i].IsComputed)
                Fail($"{name}[{i}]", "RI3103", "must be an object");
        }
        return readers;
    }

    /// <summary>The known items of a list of maps, each as <paramref name="read"/> reads it.</summary>
    public ImmutableArray<T> Items<T>(string name, Func<InputReader, T?> read) where T : class =>
        [.. (Maps(name) ?? []).Select(read).OfType<T>()];

    public bool Has(string name) => _bag.Find(name) is not null;

    /// <summary>Whether the property, or something in it, isn't known yet.</summary>
    public bool IsUnknown(string name) => _bag.Find(name) is { } value && PropertyValues.HasUnknown(value);

    /// <summary>The texts of a list that are known.</summary>
    public ImmutableArray<string> Texts(string name)
    {
        if (Find(name) is not { } value)
            return [];
        var isList = value.TryGetArray(out var items)
            && items.All(item => item.IsComputed || item.TryGetString(out _));
        if (isList)
            return [.. items.Where(item => !item.IsComputed).Select(TextOf)];
        Fail(name, "RI3103", "must be a list of strings");
        return [];
    }

    /// <summary>The texts of a map that are known.</summary>
    public ImmutableDictionary<string, string> TextMap(string name)
    {
        var none = ImmutableDictionary<string, string>.Empty;
        if (Find(name) is not { } value)
            return none;
        if (value.TryGetMap(out var map) && map.Values.All(item => item.IsComputed || item.TryGetString(out _)))
        {
            return map.Where(entry => !entry.Value.IsComputed)
                .ToImmutableDictionary(entry => entry.Key, entry => TextOf(entry.Value));
        }

        Fail(name, "RI3103", "must be a map of strings");
        return none;
    }

    /// <summary>A value in nested maps, as JSON; null when it is absent, or something in it isn't known yet.</summary>
    public JsonNode? Json(string name, params string[] path) => path.Aggregate(
        Find(name), (value, key) => value is not null && value.TryGetMap(out var map) ? map.Find(key) : null)
        is { } found && !PropertyValues.HasUnknown(found) ? ToJson(found) : null;

    /// <summary>Keys are sorted, so that the same value has the same text in every process.</summary>
    private static JsonNode? ToJson(PropertyValue value) =>
        value.TryGetMap(out var map)
            ? new JsonObject(map.OrderBy(one => one.Key, StringComparer.Ordinal)
                .Select(one => KeyValuePair.Create(one.Key, ToJson(one.Value))))
        : value.TryGetArray(out var items) ? new JsonArray([.. items.Select(ToJson)])
        : value.TryGetNumber(out var number) ? number
        : value.TryGetBool(out var flag) ? flag
        : value.TryGetString(out var text) ? (JsonNode)text : null;

    private static string TextOf(PropertyValue value) => value.TryGetString(out var text) ? text : "";

    private PropertyValue? Find(string name) => _bag.Find(name) is { IsComputed: false } value ? value : null;
}
