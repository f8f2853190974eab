using System.Collections.Concurrent;
using System.Collections.Immutable;
using k8s.Models;
using Pulumi;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Preflight.Scheduling;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// Warns if the nodes have no room for the pods that an update creates or enlarges. It refuses nothing, because an
/// autoscaler or preemption may make room. It compares the declaration with the pods that exist, and not with the last
/// declaration, so it also warns after an update that has left pods pending.
/// </summary>
internal sealed class RoomCheck(ProviderEnvironment environment, EngineLog log)
{
    /// <summary>The input with the workloads. Only this check reads it, so it isn't kept in the state.</summary>
    public const string InputName = "scheduling";

    private const string ManagedPods = "app.kubernetes.io/managed-by=redisinfra";

    /// <summary>The pods of each Kubernetes cluster. There may be very many, so a run lists them only once.</summary>
    private readonly ConcurrentDictionary<KubeTarget, List<ListedPod>> _listed = new();

    /// <summary>The pods that the deployments of this run will have. They compete for the same nodes.</summary>
    private readonly ConcurrentDictionary<Urn, (Owner Owner, ImmutableArray<PodOnNode> Pods)> _planned = new();

    public async Task WarnAsync(Urn urn, PropertyBag inputs, CancellationToken cancellationToken)
    {
        // The other checks of the preflight report a Kubernetes cluster that isn't known yet, or doesn't answer.
        if (DeploymentNeeds.From(inputs) is not { Kubernetes: { Namespace.Length: > 0 } settings } needs)
            return;
        if (inputs.Find(InputName) is null || inputs.Read<Declaration>(Declaration.InputName) is not { } declaration)
            return;
        if (inputs.Read<WorkloadInput[]>(InputName) is not { } declared)
        {
            await UncheckedAsync(new FailureReason("the requests or the nodes of some pods aren't known yet"));
            return;
        }

        var existing = await environment.AskAsync(
            Timeouts.Preview, deadline => ReadManagedPodsAsync(settings, deadline), _ => Task.CompletedTask,
            cancellationToken);
        if (existing is null)
            return;

        var owner = new Owner(settings, [.. declaration.Workloads]);
        await environment.TryAsync(Timeouts.Plan, ForecastAsync, UncheckedAsync, cancellationToken);

        async Task ForecastAsync(CancellationToken deadline)
        {
            var workloads = declared.Join(
                owner.Workloads, input => input.Name, workload => workload.Name,
                (input, workload) => new DeclaredWorkload(input, workload, existing)).ToList();
            if (!workloads.Any(workload => workload.NeedsRoom))
                return;

            await using var objects = await environment.OpenObjects(settings, deadline);
            if (await objects.ReadNodesAsync(deadline) is not { } nodes)
            {
                await UncheckedAsync(new FailureReason("you may not list nodes"));
                return;
            }

            var volumes = workloads.Any(workload => workload.HasPvcs) ? await objects.ReadVolumesAsync(deadline) : [];
            var demands = workloads.Select(workload => workload.ToDemand(nodes, volumes, RequirableKeys.In(inputs)));
            var allPods = await ReadAllPodsAsync(objects, owner.Cluster, deadline);
            // What doesn't fit beside the pods of one namespace doesn't fit beside all pods either.
            var visible = allPods ?? ToListed(await objects.ListAsync<V1Pod>(null, deadline));
            var forecast = new RoomForecast(nodes.All, OthersThan(urn, owner, visible), demands);
            _planned[urn] = (owner, forecast.Pods);
            if (forecast.Warning(needs.Subject) is { } warning)
                await log.WarnAsync(urn, $"{warning}");
            if (allPods is null)
                await UncheckedAsync(new FailureReason("you may not list the pods of other namespaces"));
        }

        Task UncheckedAsync(FailureReason why)
        {
            var text = $"RedisInfra couldn't check whether the nodes have room for all pods: {why.Text.TrimEnd('.')}.";
            return log.InfoAsync(urn, why.ToMessage(KubernetesErrors.NotCheckedYet.At(needs.Subject, text)));
        }
    }

    /// <summary>All pods that can be listed, as they will be after the deployments that this run has checked.</summary>
    public async Task<IReadOnlyList<PodOnNode>> PredictPodsAsync(
        IKubernetesObjects objects, KubernetesSettings settings, CancellationToken cancellationToken)
    {
        var nobody = new Owner(settings, Workloads: []);
        var visible = await ReadAllPodsAsync(objects, nobody.Cluster, cancellationToken)
            ?? ToListed(await objects.ListAsync<V1Pod>(null, cancellationToken));
        return [.. OthersThan(urn: null, nobody, visible)];
    }

    /// <summary>All other pods, as they will be after the deployments that this run has checked so far.</summary>
    private IEnumerable<PodOnNode> OthersThan(Urn? urn, Owner owner, List<ListedPod> listed)
    {
        var earlier = _planned.Where(entry => entry.Key != urn && entry.Value.Owner.Cluster == owner.Cluster)
            .Select(entry => entry.Value).ToList();
        var unplanned = listed.Where(pod => !owner.Owns(pod) && !earlier.Any(plan => plan.Owner.Owns(pod)));
        return unplanned.Select(pod => pod.Place).Concat(earlier.SelectMany(plan => plan.Pods));
    }

    private async Task<List<V1Pod>> ReadManagedPodsAsync(
        KubernetesSettings settings, CancellationToken cancellationToken)
    {
        await using var objects = await environment.OpenObjects(settings, cancellationToken);
        return [.. (await objects.ListAsync<V1Pod>(ManagedPods, cancellationToken)).Where(pod => !HasEnded(pod))];
    }

    /// <returns>Null without the RBAC permission.</returns>
    private async Task<List<ListedPod>?> ReadAllPodsAsync(
        IKubernetesObjects objects, KubeTarget cluster, CancellationToken cancellationToken)
    {
        if (_listed.TryGetValue(cluster, out var known))
            return known;
        try
        {
            var pods = await objects.ListPodsOfAllNamespacesAsync(cancellationToken);
            return _listed[cluster] = ToListed(pods.Select(KubeModels.As<V1Pod>));
        }
        catch (KubeException exception) when (exception.IsForbidden)
        {
            return null;
        }
    }

    /// <summary>The pods that keep room on a node. A terminating pod is about to give its room back.</summary>
    private static List<ListedPod> ToListed(IEnumerable<V1Pod> pods) =>
    [
        .. pods.Where(pod => pod.Spec?.NodeName is not null && !HasEnded(pod) && !pod.IsTerminating())
            .Select(pod => new ListedPod(
                pod.Namespace(), pod.Labels().OrEmpty(), new(pod.Spec.NodeName, pod.Spec.Requests()))),
    ];

    private static bool HasEnded(V1Pod pod) => pod.Status?.Phase is "Succeeded" or "Failed";

    private sealed record ListedPod(string Namespace, Dictionary<string, string> Labels, PodOnNode Place);

    /// <summary>A deployment, as the owner of the pods that its declared workloads select.</summary>
    private sealed record Owner(KubernetesSettings Settings, ImmutableArray<DeclaredObject> Workloads)
    {
        public KubeTarget Cluster => new(Settings.Kubeconfig, Settings.Context);

        public bool Owns(ListedPod pod) =>
            pod.Namespace == Settings.Namespace && Workloads.Any(workload => workload.Selects(pod.Labels));
    }
}
