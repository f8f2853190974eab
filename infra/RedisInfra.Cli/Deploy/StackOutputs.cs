using System.Text.Json.Nodes;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>Shows the outputs of a stack after an update.</summary>
internal static class StackOutputs
{
    /// <summary>The outputs that are new or have another value, after an empty line; "" if there are none.</summary>
    public static string FormatChanges(JsonNode? before, JsonNode? after)
    {
        var changed = Lines("", after).Except(Lines("", before)).ToList();
        if (changed.Count == 0)
            return "";

        var lines = Excerpt.Lines(changed).Select(line => $"    {line}\n");
        return $"\nChanged outputs:\n{string.Concat(lines)}";
    }

    private static IEnumerable<string> Lines(string path, JsonNode? value) => value switch
    {
        null => [],
        JsonObject map when map.ContainsKey(PulumiSecret.Marker) => [$"{path}: [secret]"],
        JsonObject map => map.SelectMany(entry => Lines($"{path}.{entry.Key}".TrimStart('.'), entry.Value)),
        JsonArray list => [$"{path}: {Amounts.Count(list.Count, "item")}"],
        JsonValue scalar when scalar.TryGetValue(out string? text) => [$"{path}: \"{text}\""],
        _ => [$"{path}: {value}"],
    };
}
