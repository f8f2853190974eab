using System.Text.Json.Nodes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Shared;

namespace RedisInfra.Model.Health.Drift;

/// <summary>
/// The declared fields of an object that have changed since Pulumi applied it. Fields that somebody has added are left
/// to <see cref="AddedFields"/>, except in selectors.
/// </summary>
internal sealed class FieldChanges
{
    private readonly List<string> _paths = [];

    public FieldChanges(AppliedObject applied, JsonObject live)
    {
        foreach (var (field, declared) in applied.Inputs)
        {
            // The API server stores the stringData of a Secret as data.
            var stored = field == "stringData" ? "data" : field;
            Compare(stored, declared, applied.Outputs[stored], live[stored]);
        }
    }

    /// <summary>The paths of the changed fields: "spec.template.spec.containers[redis].image".</summary>
    public IReadOnlyList<string> Paths => _paths;

    /// <summary>Whether some fields couldn't be compared, because the state has them encrypted.</summary>
    public bool IsIncomplete { get; private set; }

    private void Compare(string path, JsonNode? declared, JsonNode? expected, JsonNode? live)
    {
        var isEncrypted = IsEncrypted(declared) || IsEncrypted(expected);
        if (isEncrypted && live is not null)
            IsIncomplete = true;
        else if (declared is JsonObject fields && expected is JsonObject expectedMap && live is JsonObject liveMap)
            CompareMaps(path, fields, expectedMap, liveMap);
        else if (declared is JsonArray items && expected is JsonArray expectedList && live is JsonArray liveList)
            CompareLists(path, items, expectedList, liveList);
        else if (!JsonNode.DeepEquals(expected, live))
            _paths.Add(path);
    }

    private void CompareMaps(string path, JsonObject declared, JsonObject expected, JsonObject live)
    {
        // A term that is added to a selector changes which pods a NetworkPolicy protects, or lets in.
        var isSelector = path.EndsWith("Selector", StringComparison.Ordinal)
            || path.EndsWith("matchLabels", StringComparison.Ordinal);
        if (isSelector && live.Any(term => !expected.ContainsKey(term.Key)))
            _paths.Add(path);

        foreach (var (key, value) in declared)
            Compare($"{path}.{key}", value, expected[key], live[key]);
    }

    /// <summary>Items with names are matched by their names, because a webhook may insert items before them.</summary>
    private void CompareLists(string path, JsonArray declared, JsonArray expected, JsonArray live)
    {
        var names = declared.Select(NameOf).OfType<string>().Distinct().ToList();
        if (names.Count > 0 && names.Count == declared.Count)
        {
            foreach (var name in names)
                Compare($"{path}[{name}]", Named(declared, name), Named(expected, name), Named(live, name));
        }
        else if (expected.Count != live.Count)
        {
            _paths.Add(path);
        }
        else
        {
            foreach (var (index, item) in declared.Take(expected.Count).Index())
                Compare($"{path}[{index}]", item, expected[index], live[index]);
        }
    }

    private static JsonNode? Named(JsonArray items, string name) => items.FirstOrDefault(item => NameOf(item) == name);

    private static string? NameOf(JsonNode? item) => ((item as JsonObject)?["name"] as JsonValue)?.ToString();

    public static bool IsEncrypted(JsonNode? node) => node is JsonObject map && map.ContainsKey(PulumiSecret.Marker);
}
