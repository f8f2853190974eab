using System.Text.Json.Nodes;
using Pulumi.Experimental;
using RedisInfra.Admin.Waiting;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Services;

/// <summary>
/// redisinfra:index:ServiceAddresses: waits until load balancers have given an address to each Service. Engines can't
/// do it here: they also wait for a pod, and these pods must know the address before they start.
/// </summary>
internal sealed class ServiceAddressesResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.ServiceAddresses, ServiceAddressesInputs>
{
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_askAgain = TimeSpan.FromSeconds(1);

    protected override async Task RunAsync(
        Change<ServiceAddressesInputs> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        var hosts = await Concurrently.SelectAsync(
            inputs.Services, service => WaitAsync(change, objects, service, cancellationToken));
        var addresses = inputs.Services.Zip(hosts, Address).ToList();
        // A member that leaves still has slots, and its Service is deleted after its pod.
        foreach (var (service, host) in Earlier(change).Where(old => !inputs.Services.Contains(old.Service)))
        {
            if (await ReadAsync(inputs, objects, service, cancellationToken) is not null)
                addresses.Add(Address(service, host));
        }

        change.Outputs["addresses"] = PropertyValues.List(addresses);
    }

    private async Task<string> WaitAsync(
        Change<ServiceAddressesInputs> change, IKubernetesObjects objects, string service,
        CancellationToken cancellationToken)
    {
        var limit = change.TimeoutOr(s_limit);
        var wait = new Wait($"an address of {service}", limit, s_askAgain, environment.Time);
        while (true)
        {
            var found = await ReadAsync(change.Inputs, objects, service, cancellationToken);
            if (HostOf(found) is { } host)
                return host;
            log.Progress(change.Urn, $"{service}: no address from the load balancer yet");
            if (!await wait.TryPauseAsync(cancellationToken))
            {
                throw new DiagnosticException(KubernetesErrors.ControllerTimedOut.At(
                    change.Inputs.Where(service),
                    $"The Service has no address from a load balancer after {limit.TotalMinutes:0.#} min.",
                    cause: "Clients outside of the Kubernetes cluster need a DNS name or an IPv4 address of each "
                        + "member.",
                    remedy: "Check the controller of your load balancers, or use node ports. Running up again "
                        + "continues."));
            }
        }
    }

    private static async Task<JsonObject?> ReadAsync(
        ServiceAddressesInputs inputs, IKubernetesObjects objects, string service, CancellationToken cancellationToken)
    {
        try
        {
            return await objects.GetAsync(
                new ObjectText("v1", "Service", inputs.Kubernetes.Namespace, service, ""), cancellationToken);
        }
        catch (KubeException exception)
        {
            throw new DiagnosticException(KubernetesErrors.RequestFailed.At(
                inputs.Where(service), $"The Service couldn't be read: {exception.Message.TrimEnd('.')}."));
        }
    }

    /// <summary>The DNS name or IPv4 address. Redis can't report an IPv6 address as a name.</summary>
    private static string? HostOf(JsonObject? service) =>
        (service?["status"]?["loadBalancer"]?["ingress"] as JsonArray ?? [])
            .Select(entry => (string?)entry?["ip"] ?? (string?)entry?["hostname"])
            .FirstOrDefault(host => !string.IsNullOrEmpty(host) && !host.Contains(':', StringComparison.Ordinal));

    private static IEnumerable<(string Service, string Host)> Earlier(Change<ServiceAddressesInputs> change)
    {
        if (change.OldOutputs.Find("addresses") is not { } old || !old.TryGetArray(out var items))
            yield break;
        foreach (var item in items)
        {
            if (item.TryGetMap(out var map) && map["service"].TryGetString(out var service)
                && map["host"].TryGetString(out var host))
            {
                yield return (service, host);
            }
        }
    }

    private static PropertyValue Address(string service, string host) =>
        PropertyValues.Map(("service", new PropertyValue(service)), ("host", new PropertyValue(host)));
}
