using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Health;

/// <summary>
/// The content of the ConfigMap NAME-declaration: the part of the Pulumi state that commands need to operate a
/// deployment without its stack (ADR 0032). Each resource has an entry, which is compressed, because a ConfigMap holds
/// only 1 MiB.
/// </summary>
/// <param name="Entries">The JSON of each <see cref="RecordedResource"/> by its key; "" if it is damaged.</param>
/// <param name="IsComplete">Whether the last update has reached its end.</param>
internal sealed record DeclarationRecord(IReadOnlyDictionary<string, string> Entries, bool IsComplete)
{
    public const string Role = "declaration";

    private static readonly string[] s_resources =
    [
        nameof(Components.Preflight), nameof(Components.Drain), nameof(Components.Topology),
        nameof(Components.BackupCheck), nameof(Components.DataImportCheck),
    ];

    /// <summary>Only these inputs are recorded. A password is always an input of its own.</summary>
    private static readonly string[] s_inputs =
        [SpecJson.InputName, Declaration.InputName, "kind", "domain", "username", StateFormat.FormatInput];

    /// <summary>Whether commands need the resources of this type.</summary>
    public static bool IsKeptFor(string type) => s_resources.Contains(type.Split(':')[^1]);

    /// <param name="configMap">Null if it doesn't exist, which gives a record without entries.</param>
    public static DeclarationRecord From(JsonObject? configMap)
    {
        var stored = configMap?["binaryData"] as JsonObject ?? [];
        var entries = stored.ToDictionary(entry => entry.Key, entry => Decompress($"{entry.Value}"));
        return new(entries, IsComplete: (string?)configMap?["data"]?["complete"] == "true");
    }

    /// <summary>The record of these resources. It leaves out the types that no command needs.</summary>
    public static DeclarationRecord From(IEnumerable<DeclaredResource> resources, bool isComplete)
    {
        var entries = new Dictionary<string, string>();
        foreach (var (urn, type, inputs) in resources.Where(resource => IsKeptFor(resource.Type)))
        {
            var recorded = s_inputs.Where(inputs.ContainsKey)
                .Select(name => KeyValuePair.Create(name, inputs.Read<JsonNode>(name)));
            var caSecret = KubernetesSettings.In(inputs)?.CaSecret;
            // Without the stack and the project, so that renaming these causes no update.
            var path = $"{urn}".Split("::", count: 3)[^1];
            entries[KeyOf(path)] = Document.Write(new RecordedResource(path, type, new(recorded), caSecret));
        }

        return new(entries, isComplete);
    }

    public bool IsSameAs(DeclarationRecord other) =>
        IsComplete == other.IsComplete && Entries.ToHashSet().SetEquals(other.Entries);

    /// <summary>The merge patch that writes this record, and removes the entries with the given keys.</summary>
    public JsonObject ToPatch(IEnumerable<string> removed)
    {
        var binaryData = new JsonObject();
        foreach (var key in removed)
            binaryData[key] = null;
        foreach (var (key, json) in Entries)
            binaryData[key] = Compress(json);
        var data = new JsonObject { ["complete"] = IsComplete ? "true" : "false" };
        return new JsonObject { ["data"] = data, ["binaryData"] = binaryData };
    }

    /// <summary>A path may have characters that a key can't have.</summary>
    private static string KeyOf(string path) =>
        $"{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(path)))[..16]}.json.gz";

    private static string Compress(string json)
    {
        using var bytes = new MemoryStream();
        using (var gzip = new GZipStream(bytes, CompressionLevel.Optimal))
            gzip.Write(Encoding.UTF8.GetBytes(json));
        return Convert.ToBase64String(bytes.ToArray());
    }

    private static string Decompress(string base64)
    {
        using var bytes = new MemoryStream(Convert.FromBase64String(base64));
        using var reader = new StreamReader(new GZipStream(bytes, CompressionMode.Decompress));
        try
        {
            return reader.ReadToEnd();
        }
        catch (InvalidDataException)
        {
            return "";
        }
    }
}

/// <summary>One resource in a <see cref="DeclarationRecord"/>.</summary>
/// <param name="Path">The end of its URN: "PARENT-TYPE$TYPE::NAME", with the types of all its parents.</param>
/// <param name="CaSecret">All that is recorded of its input <c>kubernetes</c>, which may contain a kubeconfig.</param>
internal sealed record RecordedResource(string Path, string Type, JsonObject Inputs, string? CaSecret) : IDocument
{
    /// <summary>Whether this version knows everything in the recorded inputs.</summary>
    public bool IsReadable() =>
        InputValues.Write(Inputs).TryGetMap(out var inputs) && StateFormat.CanReadPart(Type, inputs);
}
