using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Network;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Network;

/// <summary>
/// redisinfra:index:LoadBalancerAddresses: waits until load balancers have given an address to each Service. Pulumi's
/// own wait for a Service can't be used: it also waits for a pod, and these pods must know the address before they
/// start.
/// </summary>
internal sealed class LoadBalancerAddressesResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.LoadBalancerAddresses, LoadBalancerAddressesSpec>
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    protected override async Task RunAsync(
        Change<SpecInputs<LoadBalancerAddressesSpec>> change, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var services = inputs.Spec.Services.Keys.Order(StringComparer.Ordinal).ToList();
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var hosts = await Concurrently.SelectAsync(
            services, service => WaitAsync(change, client, service, cancellationToken));
        var addresses = services.Zip(hosts, (service, host) => new Address(service, host)).ToList();
        var earlier = change.OldOutputs.Read<Address[]>("addresses") ?? [];
        // Keep the address of a leaving member while its Service exists: the member may still have slots, and its
        // Service is deleted after its pod.
        foreach (var (service, host) in earlier.Where(old => !services.Contains(old.Service)))
        {
            if (await ReadAsync(inputs, client, service, cancellationToken) is not null)
                addresses.Add(new(service, host));
        }

        change.Outputs["addresses"] = InputValues.Write(addresses);
    }

    private async Task<string> WaitAsync(
        Change<SpecInputs<LoadBalancerAddressesSpec>> change, IKubeClient client, string service,
        CancellationToken cancellationToken)
    {
        var timeout = change.TimeoutOr(s_timeout);
        var wait = new Wait($"an address of {service}", timeout, s_pollInterval, environment.Time);
        while (true)
        {
            var live = await ReadAsync(change.Inputs, client, service, cancellationToken);
            if (HostOf(live) is { } host)
                return host;
            log.Progress(change.Urn, $"{service}: no address from the load balancer yet");
            if (!await wait.TryPauseAsync(cancellationToken))
            {
                throw new DiagnosticException(KubernetesErrors.ControllerTimedOut.At(
                    Where(change.Inputs, service),
                    $"The Service has no address from a load balancer after {timeout.TotalMinutes:0.#} min.",
                    cause: "Clients outside of the Kubernetes cluster need a DNS name or an IPv4 address of each "
                        + "member.",
                    remedy: "Check the controller of your load balancers, or use node ports. Running up again "
                        + "continues."));
            }
        }
    }

    private static async Task<V1Service?> ReadAsync(
        SpecInputs<LoadBalancerAddressesSpec> inputs, IKubeClient client, string service,
        CancellationToken cancellationToken)
    {
        try
        {
            return await client.GetAsync<V1Service>(inputs.Kubernetes.Namespace, service, cancellationToken);
        }
        catch (KubeException exception)
        {
            throw new DiagnosticException(KubernetesErrors.RequestFailed.At(
                Where(inputs, service), $"The Service couldn't be read: {exception.Message.TrimEnd('.')}."));
        }
    }

    /// <summary>The name of a Service in messages.</summary>
    private static string Where(SpecInputs<LoadBalancerAddressesSpec> inputs, string service) =>
        $"Service \"{inputs.Kubernetes.Namespace}/{service}\"";

    /// <summary>
    /// The DNS name or IPv4 address; null if there is none yet. Redis can't announce an IPv6 address as a host name.
    /// </summary>
    private static string? HostOf(V1Service? service) =>
        (service?.Status?.LoadBalancer?.Ingress ?? [])
            .Select(ingress => ingress.Ip ?? ingress.Hostname)
            .FirstOrDefault(host => !string.IsNullOrEmpty(host) && !host.Contains(':', StringComparison.Ordinal));

    /// <summary>An entry of the output <c>addresses</c>.</summary>
    private sealed record Address(string Service, string Host);
}
