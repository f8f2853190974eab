using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Takeover;

/// <summary>The Services of a deployment's aliases. A Service belongs to the deployment if it has its labels.</summary>
internal sealed class AliasServices(KubeClient client, KubernetesSettings kubernetes, AliasRoutes routes)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>The annotations that would make Helm or kubectl treat a Service as its own.</summary>
    private static readonly string[] s_ownerAnnotations =
    [
        "meta.helm.sh/release-name", "meta.helm.sh/release-namespace",
        "kubectl.kubernetes.io/last-applied-configuration",
    ];

    /// <param name="isTls">Whether the clients of foreign Services use TLS, if that is known.</param>
    public Task<Alias[]> ReadAsync(bool? isTls, CancellationToken cancellationToken) =>
        Concurrently.SelectAsync(routes.ServiceNames, async serviceName =>
        {
            var service = await client.GetAsync(
                "v1", "Service", serviceName.Namespace, serviceName.Name, cancellationToken);
            var isForeign = service is not null && !IsOurs(service);
            var existing = service is null ? null : SourceNamespace.ReadService(service);
            var plan = new AliasPlan(routes, serviceName, existing, isForeign ? isTls : null);
            return new Alias(serviceName.Namespace, serviceName.Name, existing, isForeign, plan);
        });

    /// <summary>Creates the Service, or changes it in one step, and makes it ours.</summary>
    public async Task ApplyAsync(Alias alias, bool isDryRun, CancellationToken cancellationToken)
    {
        if (!alias.IsForeign && alias.Plan.IsDone)
            return;
        var metadata = new JsonObject
        {
            ["name"] = alias.Name,
            ["namespace"] = alias.Namespace,
            ["labels"] = DeploymentLabels.Common(kubernetes),
        };
        foreach (var annotation in alias.Service is null ? [] : s_ownerAnnotations)
            (metadata["annotations"] ??= new JsonObject())[annotation] = null;
        var service = new JsonObject { ["apiVersion"] = "v1", ["kind"] = "Service", ["metadata"] = metadata };
        service["spec"] = alias.Plan.Spec();
        service = DeploymentLabels.On(service, kubernetes);
        var options = new ApplyOptions { DryRun = isDryRun };
        await (alias.Service is null ? client.ApplyAsync(service, options, cancellationToken)
            : client.PatchAsync("v1", "Service", alias.Namespace, alias.Name, service, options, cancellationToken));
    }

    /// <summary>Waits until the endpoints of a Service are pods of this deployment only.</summary>
    /// <exception cref="IOException">That doesn't happen in time.</exception>
    public async Task AwaitAsync(
        Alias alias, IReadOnlySet<string> ours, TimeProvider time, CancellationToken cancellationToken)
    {
        if (alias.Namespace != routes.Namespace)
            return;

        var wait = new Wait($"{alias} to lead to the new pods", s_timeout, s_pollInterval, time);
        while (true)
        {
            var pods = await EndpointsAsync(alias, cancellationToken);
            if (pods.Count > 0 && pods.All(ours.Contains))
                return;
            if (!await wait.TryPauseAsync(cancellationToken))
                throw new IOException($"the EndpointSlices of {alias} have [{string.Join(", ", pods)}]");
        }
    }

    /// <summary>The pods or addresses to which a Service leads now.</summary>
    public async Task<List<string>> EndpointsAsync(Alias alias, CancellationToken cancellationToken) =>
    [
        .. from slice in (await client.ListAsync(
               "discovery.k8s.io/v1", "EndpointSlice", alias.Namespace,
               new KubeSelector($"kubernetes.io/service-name={alias.Name}"), cancellationToken)).Items
           from endpoint in slice["endpoints"] as JsonArray ?? []
           select $"{endpoint["targetRef"]?["name"] ?? endpoint["addresses"]?[0]}",
    ];

    /// <summary>Deletes the Services that are still ours. A takeover may have given one to another owner.</summary>
    public async Task DeleteAsync(
        IEnumerable<(string Namespace, string Name)> serviceNames, CancellationToken cancellationToken)
    {
        foreach (var (@namespace, name) in serviceNames)
        {
            var service = await client.GetAsync("v1", "Service", @namespace, name, cancellationToken);
            if (service is not null && IsOurs(service))
            {
                await client.DeleteAsync(
                    "v1", "Service", @namespace, name, new() { Uid = service.Uid() }, cancellationToken);
            }
        }
    }

    private bool IsOurs(JsonObject service) =>
        JsonNode.DeepEquals(service, DeploymentLabels.On(service, kubernetes));
}
