using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Takeover;

/// <summary>The Services of a deployment's aliases. Its labels say that one belongs to it.</summary>
internal sealed class AliasServices(KubeClient client, KubernetesSettings kubernetes, AliasRoutes routes)
{
    private static readonly TimeSpan s_within = TimeSpan.FromSeconds(30), s_poll = TimeSpan.FromMilliseconds(20);

    /// <summary>What would make Helm or kubectl take a Service for its own.</summary>
    private static readonly string[] s_marks =
    [
        "meta.helm.sh/release-name", "meta.helm.sh/release-namespace",
        "kubectl.kubernetes.io/last-applied-configuration",
    ];

    /// <param name="isTls">Whether the clients of those that belong to others use TLS, if that is known.</param>
    /// <param name="token">Cancels it.</param>
    public Task<Alias[]> ReadAsync(bool? isTls, CancellationToken token) =>
        Concurrently.SelectAsync(routes.Places, async place =>
        {
            var service = await client.GetAsync("v1", "Service", place.Namespace, place.Name, token);
            var isForeign = service is not null && !IsOurs(service);
            return new Alias(
                place.Namespace, place.Name, service, isForeign,
                new(routes, place, service, isForeign ? isTls : null));
        });

    /// <summary>Creates the Service, or changes it in one step, and makes it ours.</summary>
    public async Task ApplyAsync(Alias alias, bool isDryRun, CancellationToken token)
    {
        if (!alias.IsForeign && alias.Plan.IsDone)
            return;
        var metadata = new JsonObject
        {
            ["name"] = alias.Name,
            ["namespace"] = alias.Namespace,
            ["labels"] = DeploymentLabels.Common(kubernetes),
        };
        foreach (var mark in alias.Service is null ? [] : s_marks)
            (metadata["annotations"] ??= new JsonObject())[mark] = null;
        var service = new JsonObject { ["apiVersion"] = "v1", ["kind"] = "Service", ["metadata"] = metadata };
        service["spec"] = alias.Plan.Spec();
        service = DeploymentLabels.On(service, kubernetes);
        var options = new ApplyOptions { DryRun = isDryRun };
        await (alias.Service is null ? client.ApplyAsync(service, options, token)
            : client.PatchAsync("v1", "Service", alias.Namespace, alias.Name, service, options, token));
    }

    /// <summary>Waits until Kubernetes leads a Service to our pods, and to no others.</summary>
    /// <exception cref="IOException">It doesn't.</exception>
    public async Task AwaitAsync(Alias alias, IReadOnlySet<string> ours, TimeProvider time, CancellationToken token)
    {
        if (alias.Namespace != routes.Namespace)
            return;

        var wait = new Wait($"{alias} to lead to the new pods", s_within, s_poll, time);
        while (true)
        {
            var pods = await EndpointsAsync(alias, token);
            if (pods.Count > 0 && pods.All(ours.Contains))
                return;
            if (!await wait.TryPauseAsync(token))
                throw new IOException($"the EndpointSlices of {alias} have [{string.Join(", ", pods)}]");
        }
    }

    /// <summary>The pods or addresses to which a Service leads now.</summary>
    public async Task<List<string>> EndpointsAsync(Alias alias, CancellationToken token) =>
    [
        .. from slice in (await client.ListAsync(
               "discovery.k8s.io/v1", "EndpointSlice", alias.Namespace,
               new KubeSelector($"kubernetes.io/service-name={alias.Name}"), token)).Items
           from endpoint in slice["endpoints"] as JsonArray ?? []
           select $"{endpoint["targetRef"]?["name"] ?? endpoint["addresses"]?[0]}",
    ];

    /// <summary>Deletes those that are still ours. Another deployment may have taken one over.</summary>
    public async Task DeleteAsync(IEnumerable<(string Namespace, string Name)> places, CancellationToken token)
    {
        foreach (var (place, name) in places)
        {
            if (await client.GetAsync("v1", "Service", place, name, token) is { } service && IsOurs(service))
                await client.DeleteAsync("v1", "Service", place, name, new() { Uid = service.Uid() }, token);
        }
    }

    private bool IsOurs(JsonObject service) =>
        JsonNode.DeepEquals(service, DeploymentLabels.On(service, kubernetes));
}
