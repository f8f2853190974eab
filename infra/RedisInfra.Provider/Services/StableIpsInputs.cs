using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Services;

/// <summary>The inputs of StableIps.</summary>
/// <param name="Name">The name of the Secret with the IPs.</param>
/// <param name="Kubernetes">The cluster and the namespace.</param>
/// <param name="Pods">The names of the pods.</param>
/// <param name="Ports">The ports of each Service, as JSON.</param>
/// <param name="Labels">The labels of all objects.</param>
internal sealed record StableIpsInputs(
    string Name, KubernetesSettings Kubernetes, ImmutableArray<string> Pods, string Ports,
    ImmutableDictionary<string, string> Labels) : IInputs<StableIpsInputs>
{
    private const string Label = "redisinfra.io/listed-in";

    public string Id => $"{Kubernetes.Namespace}/{Name}";

    /// <summary>The IPs in messages.</summary>
    public string Where => $"IPs in \"{Id}\"";

    /// <summary>Selects all Services, also those of pods that aren't declared any more.</summary>
    public string Selector => $"{Label}={Name}";

    public ObjectText List => Place("Secret", Name);

    public static string ServiceNameOf(string pod) => $"{pod}-ip";

    public ObjectText Place(string kind, string name) => new("v1", kind, Kubernetes.Namespace, name, "");

    public bool Owns(JsonObject found) => (string?)found["metadata"]?["labels"]?[Label] == Name;

    public bool HasLabelsOf(StableIpsInputs? other) => other is not null && Labels.ToHashSet().SetEquals(other.Labels);

    /// <summary>The pods whose Service is missing, differs from the declared one, or isn't in the Secret.</summary>
    public ImmutableArray<string> Outdated(IReadOnlyDictionary<string, string> ips, IEnumerable<JsonObject> services)
    {
        var specs = services.ToDictionary(service => service.Name(), service => service["spec"]!);
        return Pods.RemoveAll(pod => ips.TryGetValue(pod, out var ip)
            && specs.TryGetValue(ServiceNameOf(pod), out var spec)
            && ServiceOf(pod, ip)["spec"]!.AsObject().All(field => JsonNode.DeepEquals(field.Value, spec[field.Key])));
    }

    public JsonObject ListWith(IReadOnlyDictionary<string, string> ips) =>
        Declared("Secret", Name, "data", ObjectFacts.SecretData(ips));

    /// <param name="pod">The name of the pod.</param>
    /// <param name="ip">The IP to ask for; null for any.</param>
    public JsonObject ServiceOf(string pod, string? ip)
    {
        var spec = new JsonObject
        {
            ["selector"] = new JsonObject { ["statefulset.kubernetes.io/pod-name"] = pod },
            ["publishNotReadyAddresses"] = true,
            ["ports"] = JsonNode.Parse(Ports),
        };
        if (ip is not null)
            spec["clusterIP"] = ip;
        return Declared("Service", ServiceNameOf(pod), "spec", spec);
    }

    public static StableIpsInputs? Read(InputReader reader)
    {
        var (name, kubernetes) = (reader.Text("name"), KubernetesSettings.Read(reader));
        var (pods, ports, labels) = (reader.Texts("pods"), reader.Text("ports"), reader.TextMap("labels"));
        return reader.IsComplete ? new StableIpsInputs(name!, kubernetes!, pods, ports!, labels) : null;
    }

    private JsonObject Declared(string kind, string name, string field, JsonNode content) =>
        Place(kind, name).With(JsonSerializer.SerializeToNode(Labels.SetItem(Label, Name))!, field, content);
}
