using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Network;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Network;

/// <summary>The Services and the Secret that the inputs of StableIps declare.</summary>
internal static class StableIpsObjects
{
    private const string Label = "redisinfra.io/listed-in";

    extension(Inputs<StableIpsSpec> inputs)
    {
        /// <summary>The name of this resource in messages.</summary>
        public string Where => $"IPs in \"{inputs.Kubernetes.Namespace}/{inputs.Spec.Name}\"";

        /// <summary>Selects all Services, also the Services of pods that aren't declared any more.</summary>
        public string Selector => $"{Label}={inputs.Spec.Name}";

        public KubeObjectRef List => inputs.ObjectRef("Secret", inputs.Spec.Name);

        public KubeObjectRef ObjectRef(string kind, string name) =>
            new("v1", kind, inputs.Kubernetes.Namespace, name);

        public bool Owns(JsonObject found) => (string?)found["metadata"]?["labels"]?[Label] == inputs.Spec.Name;

        public bool HasLabelsOf(Inputs<StableIpsSpec>? other) =>
            other is not null && inputs.Spec.Labels.ToHashSet().SetEquals(other.Spec.Labels);

        /// <summary>The pods whose Service is missing, differs from the declared one, or isn't in the Secret.</summary>
        public ImmutableArray<string> Outdated(
            IReadOnlyDictionary<string, string> ips, IEnumerable<JsonObject> services)
        {
            var specs = services.Where(service => !WrittenContent.IsEdited(service))
                .ToDictionary(service => service.Name(), service => service["spec"]!);
            return inputs.Spec.Pods.RemoveAll(IsUpToDate);

            bool IsUpToDate(string pod)
            {
                var service = StableIpsSpec.ServiceOf(pod);
                if (!ips.TryGetValue(pod, out var ip) || !specs.TryGetValue(service, out var found))
                    return false;
                var declared = inputs.ServiceOf(pod, ip)["spec"]!.AsObject();
                return declared.All(entry => JsonNode.DeepEquals(entry.Value, found[entry.Key]));
            }
        }

        public JsonObject ListWith(IReadOnlyDictionary<string, string> ips) =>
            inputs.List.With(LabelsOf(inputs.Spec), "data", ObjectFacts.SecretData(ips));

        /// <param name="pod">The name of the pod.</param>
        /// <param name="ip">The cluster IP to request; null lets Kubernetes choose.</param>
        public JsonObject ServiceOf(string pod, string? ip)
        {
            var spec = new JsonObject
            {
                ["selector"] = JsonSerializer.SerializeToNode(StableIpsSpec.SelectorOf(pod)),
                ["publishNotReadyAddresses"] = true,
                ["ports"] = new JsonArray([.. inputs.Spec.Ports.Select(ToManifest)]),
            };
            if (ip is not null)
                spec["clusterIP"] = ip;
            return inputs.ObjectRef("Service", StableIpsSpec.ServiceOf(pod)).With(LabelsOf(inputs.Spec), "spec", spec);
        }
    }

    private static JsonNode LabelsOf(StableIpsSpec spec) =>
        JsonSerializer.SerializeToNode(new Dictionary<string, string>(spec.Labels) { [Label] = spec.Name })!;

    private static JsonObject ToManifest(TcpPort port) => new()
    {
        ["name"] = $"tcp-{port.Port}",
        ["port"] = port.Port,
        ["targetPort"] = port.TargetPort,
        ["protocol"] = "TCP",
    };
}
