using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Files;

/// <summary>The inputs of PodFiles.</summary>
/// <param name="Workload">The workload whose pods mount the files.</param>
/// <param name="Name">The ConfigMap's name, which depends on its content.</param>
/// <param name="Kubernetes">The cluster.</param>
/// <param name="Labels">The ConfigMap's labels.</param>
/// <param name="Files">The files by name.</param>
internal sealed record PodFilesInputs(
    string Workload, string Name, KubernetesSettings Kubernetes, ImmutableDictionary<string, string> Labels,
    ImmutableDictionary<string, string> Files) : IInputs<PodFilesInputs>
{
    /// <summary>The label that marks the ConfigMaps of a workload.</summary>
    public const string Label = "redisinfra.io/files-of";

    /// <summary>The files in messages.</summary>
    public string Where => $"files of \"{Workload}\"";

    public string Id => $"{Kubernetes.Namespace}/{Workload}";

    public ObjectText Map => Named(Name);

    /// <summary>A ConfigMap of the workload.</summary>
    public ObjectText Named(string name) => ObjectText.Read(new JsonObject
    {
        ["apiVersion"] = "v1",
        ["kind"] = "ConfigMap",
        ["metadata"] = new JsonObject
        {
            ["name"] = name,
            ["namespace"] = Kubernetes.Namespace,
            ["labels"] = Json(Labels.SetItem(Label, Workload)),
        },
        ["data"] = Json(Files),
    }.ToJsonString())!;

    public static PodFilesInputs? Read(InputReader reader)
    {
        var (workload, name) = (reader.Text("workload"), reader.Text("name"));
        var kubernetes = KubernetesSettings.Read(reader);
        var (labels, files) = (reader.TextMap("labels"), reader.TextMap("files"));
        return reader.IsComplete ? new PodFilesInputs(workload!, name!, kubernetes!, labels, files) : null;
    }

    private static JsonObject Json(ImmutableDictionary<string, string> map) =>
        new(map.Select(entry => KeyValuePair.Create(entry.Key, (JsonNode?)entry.Value)));
}
