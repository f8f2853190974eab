using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Addresses;

/// <summary>
/// redisinfra:index:StableIps: a Service for each pod, and a ConfigMap with their IPs. Unlike Services that an engine
/// manages, they keep their IP when a pod is removed and declared again, and when somebody has deleted them.
/// </summary>
internal sealed class StableIpsResource(ProviderEnvironment environment, EngineLog log)
    : Resource<StableIpsInputs>(StableIpsInputs.Schema)
{
    protected override async IAsyncEnumerable<Drift> WatchAsync(
        StableIpsInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        var ips = await ListedAsync(objects, inputs, cancellationToken);
        var services = (await objects.ListAsync("v1", "Service", inputs.Selector, cancellationToken))
            .ToDictionary(service => service.Name());
        yield return inputs.Pods.All(IsAsDeclared) ? Drift.None : Drift.Work;

        bool IsAsDeclared(string pod) => ips.TryGetValue(pod, out var ip)
            && services.TryGetValue(StableIpsInputs.ServiceNameOf(pod), out var found)
            && inputs.ServiceOf(pod, ip)["spec"]!.AsObject()
                .All(field => JsonNode.DeepEquals(field.Value, found["spec"]![field.Key]));
    }

    protected override async Task RunAsync(Change<StableIpsInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        try
        {
            var ips = await ListedAsync(objects, inputs, cancellationToken);
            foreach (var pod in inputs.Pods)
                ips[pod] = await ApplyAsync(objects, change, pod, ips.GetValueOrDefault(pod), cancellationToken);
            await objects.ApplyAsync(inputs.MapWith(ips), cancellationToken);
        }
        catch (KubeException exception)
        {
            throw new DiagnosticException(Failed(inputs, "created", exception.Message));
        }
    }

    protected override async Task RemoveAsync(Urn urn, StableIpsInputs inputs, CancellationToken cancellationToken)
    {
        try
        {
            await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
            foreach (var service in await objects.ListAsync("v1", "Service", inputs.Selector, cancellationToken))
                await objects.DeleteAsync(inputs.Place("Service", service.Name()), cancellationToken);
            await objects.DeleteAsync(inputs.Map, cancellationToken);
        }
        catch (KubeException exception)
        {
            throw new DiagnosticException(Failed(inputs, "deleted", exception.Message));
        }
        catch (DiagnosticException exception)
        {
            // The workloads are deleted already. If the cluster can't be reached, the engine was told to forget them.
            await log.WarnAsync(urn, $"the Services {inputs.Selector} aren't deleted: {exception.Message}");
        }
    }

    /// <summary>Creates or updates the Service of a pod, and returns its IP.</summary>
    private async Task<string> ApplyAsync(
        IKubernetesObjects objects, Change<StableIpsInputs> change, string pod, string? listed,
        CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var place = inputs.Place("Service", StableIpsInputs.ServiceNameOf(pod));
        var ip = IpOf(await OwnAsync(objects, inputs, place, cancellationToken)) ?? listed;
        try
        {
            await objects.ApplyAsync(inputs.ServiceOf(pod, ip), cancellationToken);
        }
        catch (KubeException exception) when (exception.Causes.Any(cause => cause.Field == "spec.clusterIPs"))
        {
            await objects.ApplyAsync(inputs.ServiceOf(pod, ip: null), cancellationToken);
            await log.WarnAsync(change.Urn, new Diagnostic(
                "RI4654", inputs.Where, $"{pod} gets another IP", $"its Service was deleted, and {ip} isn't available",
                "Restart applications that still use the old one", Severity.Warning).ToString());
        }

        return IpOf(await objects.GetAsync(place, cancellationToken))
            ?? throw new DiagnosticException(Failed(inputs, "created", $"{place.Words} has no IP"));
    }

    private static async Task<Dictionary<string, string>> ListedAsync(
        IKubernetesObjects objects, StableIpsInputs inputs, CancellationToken cancellationToken) =>
        (await OwnAsync(objects, inputs, inputs.Map, cancellationToken))?["data"]
            ?.Deserialize<Dictionary<string, string>>() ?? [];

    /// <summary>Reads an object; null if it doesn't exist. Refuses one that something else has created.</summary>
    private static async Task<JsonObject?> OwnAsync(
        IKubernetesObjects objects, StableIpsInputs inputs, ObjectText place, CancellationToken cancellationToken)
    {
        var found = await objects.GetAsync(place, cancellationToken);
        return found is null || inputs.Owns(found) ? found : throw new DiagnosticException(new Diagnostic(
            "RI4653", inputs.Where, $"{place.Words} exists already", $"it doesn't have the label {inputs.Selector}",
            "Give the component another name or namespace. If the object belongs to it, add the label"));
    }

    private static string? IpOf(JsonObject? service) => (string?)service?["spec"]?["clusterIP"];

    private static Diagnostic Failed(StableIpsInputs inputs, string verb, string why) => new(
        "RI4652", inputs.Where, $"a Service for each member should be {verb}", $"that failed: {why.TrimEnd('.')}",
        "Correct it, and run the command again: it continues");
}
