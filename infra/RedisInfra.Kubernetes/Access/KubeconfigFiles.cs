using System.Globalization;
using System.Text.Json.Nodes;
using k8s;
using YamlDotNet.Core;
using YamlDotNet.Serialization;

namespace RedisInfra.Kubernetes;

/// <summary>Reads kubeconfigs as kubectl does. All their values are text.</summary>
internal static class KubeconfigFiles
{
    /// <summary>The key under which a user's auth-provider has the path of its file.</summary>
    public const string FileKey = "file";

    /// <summary>The keys whose paths may be relative to their file's folder.</summary>
    private static readonly string[] s_paths =
    [
        "certificate-authority", "idp-certificate-authority", "client-certificate", "client-key", "tokenFile",
        "command",
    ];

    /// <summary>
    /// Shared, because building a deserializer costs more than reading a file, and the provider reads the file for each
    /// call.
    /// </summary>
    private static readonly IDeserializer s_yaml = new DeserializerBuilder().Build();

    private static string Home => Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);

    /// <param name="kubeconfig">Paths or a text; null for KUBECONFIG and then ~/.kube/config.</param>
    /// <returns>The files that exist, in their order; none in a pod that has no kubeconfig.</returns>
    /// <exception cref="RedisInfra.Redis.Diagnostics.DiagnosticException">RI4002.</exception>
    public static async Task<IReadOnlyList<JsonObject>> ReadAsync(
        string? kubeconfig, CancellationToken cancellationToken)
    {
        if (IsText(kubeconfig))
            return [Parse(kubeconfig!, null)];

        var paths = kubeconfig.OrNull() ?? Environment.GetEnvironmentVariable("KUBECONFIG").OrNull();
        var candidates = paths?.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(Expand).ToArray()
            ?? [Path.Combine(Home, ".kube", "config")];
        // kubectl skips files that don't exist. When none exists, it would only report a missing context.
        var files = candidates.Where(File.Exists).ToList();
        if (files.Count == 0 && (paths is not null || !KubernetesClientConfiguration.IsInCluster()))
            throw KubeErrors.NoKubeconfig(candidates, paths is null);

        var read = new List<JsonObject>();
        foreach (var file in files)
            read.Add(Parse(await ReadFileAsync(file, cancellationToken), file));

        return read;
    }

    /// <summary>
    /// Whether this is the text of a kubeconfig, which the official provider accepts in place of a path.
    /// </summary>
    public static bool IsText(string? kubeconfig) =>
        kubeconfig is not null && (kubeconfig.Contains('\n') || kubeconfig.TrimStart().StartsWith('{'));

    public static string? OrNull(this string? text) => string.IsNullOrWhiteSpace(text) ? null : text;

    public static string? Text(this JsonObject item, string key) =>
        item[key] is JsonValue value && value.TryGetValue<string>(out var text) ? text.OrNull() : null;

    public static JsonObject? Map(this JsonObject item, string key) => item[key] as JsonObject;

    public static IEnumerable<JsonObject> Items(this JsonObject item, string key) =>
        (item[key] as JsonArray ?? []).OfType<JsonObject>();

    private static async Task<string> ReadFileAsync(string file, CancellationToken cancellationToken)
    {
        try
        {
            return await File.ReadAllTextAsync(file, cancellationToken);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw KubeErrors.BadKubeconfig(file, exception.Message);
        }
    }

    private static JsonObject Parse(string text, string? file)
    {
        try
        {
            var yaml = s_yaml.Deserialize<object?>(text) ?? new Dictionary<object, object>();
            var json = ToJson(yaml) as JsonObject ?? throw KubeErrors.BadKubeconfig(file, "it isn't a map");
            if (file is not null)
                MakePathsFull(json, Path.GetFullPath(file));

            return json;
        }
        catch (YamlException exception)
        {
            throw KubeErrors.BadKubeconfig(file, exception.Message);
        }
    }

    private static JsonNode? ToJson(object? yaml) => yaml switch
    {
        null => null,
        Dictionary<object, object?> map =>
            new JsonObject(map.Select(pair => KeyValuePair.Create($"{pair.Key}", ToJson(pair.Value)))),
        List<object?> list => new JsonArray([.. list.Select(ToJson)]),
        _ => Convert.ToString(yaml, CultureInfo.InvariantCulture),
    };

    private static void MakePathsFull(JsonObject config, string file)
    {
        var clusters = config.Items("clusters").Select(cluster => cluster.Map("cluster")).OfType<JsonObject>();
        var users = config.Items("users").Select(user => user.Map("user")).OfType<JsonObject>().ToList();
        var plugins = users.Select(user => user.Map("exec")).OfType<JsonObject>();
        var providers = users.Select(user => user.Map("auth-provider")?.Map("config")).OfType<JsonObject>().ToList();
        providers.ForEach(provider => provider[FileKey] = file);
        foreach (var part in clusters.Concat(users).Concat(plugins).Concat(providers))
        {
            foreach (var key in s_paths)
            {
                // A command without a slash is searched on the PATH.
                if (part.Text(key) is { } path && (key != "command" || path.Contains('/')))
                    part[key] = Path.Combine(Path.GetDirectoryName(file)!, path);
            }
        }
    }

    // No shell has expanded a ~ in these paths.
    private static string Expand(string path) =>
        path.StartsWith("~/", StringComparison.Ordinal) ? Path.Combine(Home, path[2..]) : path;
}
