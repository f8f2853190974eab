using System.Collections.Concurrent;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Cli.Report;

/// <summary>The files of a bug report. All of them pass through here, so no known password gets into one.</summary>
internal sealed class ReportArchive
{
    private static readonly JsonSerializerOptions s_indented = new() { WriteIndented = true };

    private readonly ConcurrentDictionary<string, string> _files = new();
    private readonly ConcurrentBag<string> _passwords = [];

    /// <summary>What couldn't be read, each with the reason.</summary>
    public ConcurrentBag<string> Gaps { get; } = [];

    public bool HasCommonPassword => _passwords.Any(password => new HiddenPassword(password).MayBeCommon);

    public void Add(string path, string text) => _files[path] = text;

    /// <summary>Adds Kubernetes objects, without the fields in which users may have written a secret.</summary>
    public void Add(string path, IEnumerable<JsonObject> objects) =>
        Add(path, new JsonArray([.. objects.Select(WithoutFreeText)]).ToJsonString(s_indented));

    /// <summary>Removes a password from all files, also from those that were added before.</summary>
    public void Hide(string password) => _passwords.Add(password);

    public void Save(string path)
    {
        if (!Gaps.IsEmpty)
            Add("missing.txt", string.Join('\n', Gaps.Order(StringComparer.Ordinal)) + "\n");
        var passwords = _passwords.Distinct().OrderByDescending(password => password.Length)
            .Select(password => new HiddenPassword(password)).ToList();
        using var zip = ZipFile.Open(path, ZipArchiveMode.Create);
        foreach (var (name, text) in _files.OrderBy(file => file.Key, StringComparer.Ordinal))
        {
            using var writer = new StreamWriter(zip.CreateEntry(name).Open());
            var isJson = name.EndsWith(".json", StringComparison.Ordinal);
            writer.Write(passwords.Aggregate(text, (rest, password) => password.RemoveFrom(rest, isJson)));
        }
    }

    private static JsonNode? WithoutFreeText(JsonNode? node) => node switch
    {
        JsonObject map => new JsonObject(map.Select(field => KeyValuePair.Create(field.Key, ValueOf(map, field.Key)))),
        JsonArray list => new JsonArray([.. list.Select(WithoutFreeText)]),
        _ => node?.DeepClone(),
    };

    private static JsonNode? ValueOf(JsonObject map, string field)
    {
        var isForeignAnnotation = map.Parent is JsonObject && map.GetPropertyName() == "annotations"
            && !field.StartsWith("redisinfra.io/", StringComparison.Ordinal);
        // Kubernetes copies the end of a container's log into this message.
        var isTerminationMessage = field == "message" && map.ContainsKey("exitCode");
        var isPassedToProgram = field is "command" or "args" || (field == "value" && map.ContainsKey("name"));
        return isForeignAnnotation || isTerminationMessage || isPassedToProgram
            ? ServerLog.Mark
            : WithoutFreeText(map[field]);
    }
}
