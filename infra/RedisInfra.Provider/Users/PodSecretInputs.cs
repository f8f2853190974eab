using System.Collections.Immutable;
using System.Text.Json.Nodes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Users;

/// <summary>The inputs of a PodSecret.</summary>
/// <param name="Name">The name of the Secret.</param>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Pods">The label selector of the pods that mount the Secret.</param>
/// <param name="Labels">The labels of the Secret.</param>
/// <param name="Content">Its declared content.</param>
internal sealed record PodSecretInputs(
    string Name, KubernetesSettings Kubernetes, string Pods, ImmutableDictionary<string, string> Labels,
    PodSecretContent Content) : IInputs<PodSecretInputs>
{
    /// <summary>The Secret in messages.</summary>
    public string Where => $"Secret \"{Kubernetes.Namespace}/{Name}\"";

    public string Id => $"{Kubernetes.Namespace}/{Name}";

    /// <summary>The Secret as it is declared.</summary>
    public ObjectText Secret => With(Content);

    /// <summary>The Secret with this content.</summary>
    public ObjectText With(PodSecretContent content) => ObjectText.Read(new JsonObject
    {
        ["apiVersion"] = "v1",
        ["kind"] = "Secret",
        ["metadata"] = new JsonObject
        {
            ["name"] = Name,
            ["namespace"] = Kubernetes.Namespace,
            ["labels"] = new JsonObject(Labels.Select(
                label => KeyValuePair.Create(label.Key, (JsonNode?)label.Value))),
        },
        ["type"] = "Opaque",
        ["data"] = content.Data,
    }.ToJsonString())!;

    public static PodSecretInputs? Read(InputReader reader)
    {
        var (name, pods) = (reader.Text("name"), reader.Text("pods"));
        var kubernetes = KubernetesSettings.Read(reader);
        var (labels, users, files) = (reader.TextMap("labels"), reader.TextMap("users"), reader.TextMap("files"));
        return !reader.IsComplete ? null : new PodSecretInputs(
            name!, kubernetes!, pods!, labels,
            new PodSecretContent(
                users.ToImmutableSortedDictionary(StringComparer.Ordinal),
                files.ToImmutableSortedDictionary(StringComparer.Ordinal)));
    }
}
