using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Agents;

/// <summary>The inputs of AgentFiles.</summary>
/// <param name="Name">The ConfigMap's name.</param>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Pods">The label selector of the pods that may mount it.</param>
/// <param name="Labels">The ConfigMap's labels.</param>
internal sealed record AgentFilesInputs(
    string Name, KubernetesSettings Kubernetes, string Pods, ImmutableDictionary<string, string> Labels)
    : IInputs<AgentFilesInputs>
{
    public string Id => $"{Kubernetes.Namespace}/{Name}";

    public ObjectText Place => new("v1", "ConfigMap", Kubernetes.Namespace, Name, "");

    public static JsonObject Data => new(AgentProgram.Files.Select(
        file => KeyValuePair.Create(file.Key, (JsonNode?)Convert.ToBase64String(file.Value))));

    public JsonObject Map => Place.With(
        new JsonObject(Labels.Select(label => KeyValuePair.Create(label.Key, (JsonNode?)label.Value))), "binaryData",
        Data);

    public static AgentFilesInputs? Read(InputReader reader)
    {
        var (name, pods, labels) = (reader.Text("name"), reader.Text("pods"), reader.TextMap("labels"));
        var kubernetes = KubernetesSettings.Read(reader);
        return reader.IsComplete ? new AgentFilesInputs(name!, kubernetes!, pods!, labels) : null;
    }
}
