using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using k8s.Models;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Network;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Network;

/// <summary>
/// redisinfra:index:StableIps: a Service for each pod, and a Secret with their IPs. Unlike Services that an engine
/// manages, they keep their IP when a pod is removed and declared again, and when somebody has deleted them.
/// </summary>
internal sealed class StableIpsResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.StableIps, StableIpsSpec>
{
    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<StableIpsSpec> inputs, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var list = await GetOwnAsync(client, inputs, inputs.List, cancellationToken);
        var services = await ServicesAsync(client, inputs, cancellationToken);
        var isListEdited = list is not null && WrittenContent.IsEdited(list);
        return isListEdited || !inputs.Outdated(IpsIn(list), services).IsEmpty;
    }

    protected override async Task RunAsync(
        Change<SpecInputs<StableIpsSpec>> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        await ActAsync(inputs, "created", async () =>
        {
            var ips = IpsIn(await GetOwnAsync(client, inputs, inputs.List, cancellationToken));
            var services = await ServicesAsync(client, inputs, cancellationToken);
            var outdated = inputs.HasLabelsOf(change.OldInputs) ? inputs.Outdated(ips, services) : inputs.Spec.Pods;
            foreach (var pod in outdated)
                ips[pod] = await ApplyAsync(client, change, pod, ips.GetValueOrDefault(pod), cancellationToken);
            await client.WriteAsync(inputs.ListWith(ips), inputs.Kubernetes, cancellationToken);
        });
    }

    protected override Task RemoveAsync(
        Urn urn, SpecInputs<StableIpsSpec> inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            client => ActAsync(inputs, "deleted", async () =>
            {
                foreach (var service in await ServicesAsync(client, inputs, cancellationToken))
                    await client.DeleteAsync(inputs.ObjectRef("Service", service.Name()), cancellationToken);
                await client.DeleteAsync(inputs.List, cancellationToken);
            }),
            why => WarnLeftAsync(urn, inputs, why), cancellationToken);

    private Task WarnLeftAsync(Urn urn, SpecInputs<StableIpsSpec> inputs, FailureReason why)
    {
        var warning = KubernetesErrors.ObjectsLeftBehind.At(
            inputs.Where, $"The Services and the Secret with the label {inputs.Selector} weren't deleted: {why.Text}.",
            remedy: $"{DestructiveAdvice.DeleteLeftovers(inputs.Kubernetes.Namespace)}.");
        return log.WarnAsync(urn, why.ToMessage(warning));
    }

    /// <summary>Creates or updates the Service of a pod, and returns its IP.</summary>
    private async Task<string> ApplyAsync(
        IKubeClient client, Change<SpecInputs<StableIpsSpec>> change, string pod, string? listedIp,
        CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var address = inputs.ObjectRef("Service", StableIpsSpec.ServiceOf(pod));
        var ip = IpOf(await GetOwnAsync(client, inputs, address, cancellationToken)) ?? listedIp;
        try
        {
            await client.WriteAsync(inputs.ServiceOf(pod, ip), inputs.Kubernetes, cancellationToken);
        }
        catch (KubeException exception) when (exception.Causes.Any(cause => cause.Field == "spec.clusterIPs"))
        {
            await client.WriteAsync(inputs.ServiceOf(pod, ip: null), inputs.Kubernetes, cancellationToken);
            var text = $"{pod} gets another IP, because its Service was deleted and {ip} isn't available.";
            await log.WarnAsync(change.Urn, KubernetesErrors.MemberIpChanged.At(inputs.Where, text).ToString());
        }

        return IpOf(await client.GetAsync(address, cancellationToken))
            ?? throw new DiagnosticException(
                KubernetesErrors.RequestFailed.At(inputs.Where, $"{address.DisplayName} has no IP."));
    }

    private static Task<IReadOnlyList<JsonObject>> ServicesAsync(
        IKubeClient client, SpecInputs<StableIpsSpec> inputs, CancellationToken cancellationToken) =>
        client.ListAsync("v1", "Service", inputs.Selector, cancellationToken);

    private static Dictionary<string, string> IpsIn(JsonObject? list) => list?.SecretTexts().ToDictionary() ?? [];

    /// <summary>
    /// Reads an object; null if it doesn't exist. Throws if the object doesn't belong to this resource.
    /// </summary>
    private static async Task<JsonObject?> GetOwnAsync(
        IKubeClient client, SpecInputs<StableIpsSpec> inputs, KubeObjectRef address,
        CancellationToken cancellationToken)
    {
        var found = await client.GetAsync(address, cancellationToken);
        if (found is null || inputs.Owns(found))
            return found;
        throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
            inputs.Where, $"{address.DisplayName} already exists, and doesn't have the label {inputs.Selector}.",
            remedy: "Give the component another name or namespace. If the object belongs to it, add the label."));
    }

    private static string? IpOf(JsonObject? service) => service?.As<V1Service>().Spec?.ClusterIP;

    private static Task ActAsync(SpecInputs<StableIpsSpec> inputs, string verb, Func<Task> act) =>
        KubernetesFailures.ExplainAsync(inputs.Where, $"The Services of the members couldn't be {verb}", act);
}

/// <summary>The Services and the Secret that the inputs of StableIps declare.</summary>
internal static class StableIpsObjects
{
    private const string Label = "redisinfra.io/listed-in";

    extension(SpecInputs<StableIpsSpec> inputs)
    {
        /// <summary>The name of this resource in messages.</summary>
        public string Where => $"IPs in \"{inputs.Kubernetes.Namespace}/{inputs.Spec.Name}\"";

        /// <summary>Selects all Services, also the Services of pods that aren't declared any more.</summary>
        public string Selector => $"{Label}={inputs.Spec.Name}";

        public KubeObjectRef List => inputs.ObjectRef("Secret", inputs.Spec.Name);

        public KubeObjectRef ObjectRef(string kind, string name) =>
            new("v1", kind, inputs.Kubernetes.Namespace, name);

        public bool Owns(JsonObject found) => (string?)found["metadata"]?["labels"]?[Label] == inputs.Spec.Name;

        public bool HasLabelsOf(SpecInputs<StableIpsSpec>? other) =>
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
