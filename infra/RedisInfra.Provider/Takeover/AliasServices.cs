using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Takeover;

/// <summary>The Services of a deployment's aliases. A Service belongs to the deployment if it has its labels.</summary>
internal sealed class AliasServices(IKubeClient client, KubernetesSettings kubernetes, AliasRoutes routes)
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
    /// <param name="cancellationToken">Cancels the requests.</param>
    public Task<Alias[]> ReadAsync(bool? isTls, CancellationToken cancellationToken) =>
        ReadAsync(isTls, poolPorts: null, cancellationToken);

    /// <param name="isTls">Whether the clients of foreign Services use TLS, if that is known.</param>
    /// <param name="poolPorts">The ports of the pools in the source's nutcracker.yml; null without such a file.</param>
    /// <param name="cancellationToken">Cancels the requests.</param>
    public Task<Alias[]> ReadAsync(bool? isTls, IReadOnlyList<int>? poolPorts, CancellationToken cancellationToken) =>
        Concurrently.SelectAsync(routes.ServiceNames, async serviceName =>
        {
            var service = await client.GetAsync(
                "v1", "Service", serviceName.Namespace, serviceName.Name, cancellationToken);
            var isForeign = service is not null && !IsOurs(service);
            var existing = service is null ? null : SourceNamespace.ReadService(service);
            var isEdited = service is not null && WrittenContent.IsEdited(service);
            // The target ports of a Service that Helm has reverted no longer show whether its clients use TLS.
            var plan = new AliasPlan(routes, serviceName, existing, isForeign || isEdited ? isTls : null, poolPorts);
            return new Alias(serviceName.Namespace, serviceName.Name, existing, isForeign, plan)
            {
                Found = service,
                IsEdited = isEdited,
            };
        });

    /// <summary>Finds out whether a Service leads to other servers that may run; null if it doesn't.</summary>
    /// <param name="alias">The alias.</param>
    /// <param name="oldRoutes">The routes of the last update, to which the Service may still lead.</param>
    /// <param name="cancellationToken">Cancels the requests.</param>
    public async Task<DivertedAlias?> FindDiversionAsync(
        Alias alias, AliasRoutes? oldRoutes, CancellationToken cancellationToken)
    {
        if (alias.Service is not { } service || alias.IsUpToDate)
            return null;

        AliasRoute?[] knownRoutes = [routes.Data, routes.Sentinels, oldRoutes?.Data, oldRoutes?.Sentinels];
        var ownRoutes = knownRoutes.OfType<AliasRoute>().ToList();
        List<string> targets;
        if (service.ExternalName is { } host)
            targets = ownRoutes.Any(route => IsHostOf(route, host)) ? [] : [host];
        else if (service.Selector.Count == 0)
            targets = await EndpointsAsync(alias, cancellationToken);
        else
            targets = await ForeignPodsAsync(alias.Namespace, service, ownRoutes, cancellationToken);
        return targets.Count == 0 ? null : new DivertedAlias($"{alias}", targets, alias.Version ?? "");
    }

    /// <summary>Creates the Service, or changes it in one step, and makes it ours.</summary>
    public async Task ApplyAsync(Alias alias, bool isDryRun, CancellationToken cancellationToken)
    {
        if (!alias.IsForeign && alias.IsUpToDate)
            return;
        var metadata = new JsonObject
        {
            ["name"] = alias.Name,
            ["namespace"] = alias.Namespace,
            ["labels"] = DeploymentLabels.Common(kubernetes),
        };
        if (alias.Found is { } found)
            metadata["annotations"] = OwnershipPatch(found);
        var service = new JsonObject { ["apiVersion"] = "v1", ["kind"] = "Service", ["metadata"] = metadata };
        var spec = alias.Plan.Spec();
        service["spec"] = spec;
        WrittenContent.RecordSpec(service, RouteIn(spec));
        service = DeploymentLabels.On(service, kubernetes);
        var options = new ApplyOptions { DryRun = isDryRun };
        await (alias.Service is null ? client.ApplyAsync(service, options, cancellationToken)
            : client.PatchAsync("v1", "Service", alias.Namespace, alias.Name, service, options, cancellationToken));
    }

    /// <summary>Notes on a Service where it leads now, so that status can watch these pods afterwards.</summary>
    public Task NoteFormerPodsAsync(Alias alias, DivertedAlias diversion, CancellationToken cancellationToken)
    {
        var note = new JsonObject { [DeclaredObject.FormerPodsAnnotation] = string.Join(',', diversion.Targets) };
        var patch = MergePatch.Annotations(note);
        return client.PatchAsync("v1", "Service", alias.Namespace, alias.Name, patch, null, cancellationToken);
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

    /// <summary>Takes a Service away from its former owner, who then doesn't delete it.</summary>
    private static JsonObject OwnershipPatch(JsonObject service)
    {
        var annotations = KeepAnnotations.For(service);
        foreach (var key in s_ownerAnnotations)
            annotations[key] = null;
        return annotations;
    }

    /// <summary>
    /// The fields of a planned spec that say where the Service leads. Its other fields, such as the numbers of its
    /// ports, may be changed.
    /// </summary>
    private static JsonObject RouteIn(JsonObject spec)
    {
        var route = new JsonObject { ["externalName"] = spec["externalName"]?.DeepClone() };
        if (spec["selector"] is not JsonObject patch)
            return route;

        var selector = new JsonObject();
        foreach (var label in patch.Where(entry => entry.Value is not null))
            selector[label.Key] = label.Value!.DeepClone();
        var ports = spec["ports"]!.AsArray()
            .Select(port => new JsonObject { ["targetPort"] = port!["targetPort"]!.DeepClone() });
        route["selector"] = selector;
        route["ports"] = new JsonArray([.. ports]);
        return route;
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

    private bool IsHostOf(AliasRoute route, string host) =>
        host.StartsWith($"{route.Service}.{routes.Namespace}.svc.", StringComparison.Ordinal);

    /// <summary>Lists pods instead of endpoints, because a pod that isn't ready now may have taken writes.</summary>
    private async Task<List<string>> ForeignPodsAsync(
        string @namespace, ServiceInfo service, List<AliasRoute> ownRoutes, CancellationToken cancellationToken)
    {
        var selector = string.Join(',', service.Selector.Select(label => $"{label.Key}={label.Value}"));
        var pods = await client.ListAsync("v1", "Pod", @namespace, new KubeSelector(selector), cancellationToken);
        var foreign = pods.Items.Where(pod => !IsOwnPod(pod) && !SourceNamespace.IsStopped(pod.As<V1Pod>()));
        return [.. foreign.Select(pod => pod.Name()).Order(StringComparer.Ordinal)];

        bool IsOwnPod(JsonObject pod) => @namespace == routes.Namespace
            && (DeploymentLabels.IsOf(pod, kubernetes) || ownRoutes.Any(route => Selects(route, pod)));
    }

    private static bool Selects(AliasRoute route, JsonObject pod) =>
        route.Selector.All(label => (string?)pod["metadata"]?["labels"]?[label.Key] == label.Value);

    private bool IsOurs(JsonObject service) =>
        JsonNode.DeepEquals(service, DeploymentLabels.On(service, kubernetes with { Labels = [] }));
}
