using System.Collections.Immutable;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Preflight.Scheduling;

namespace RedisInfra.Provider.Preflight;

/// <summary>A workload in the input <see cref="RoomCheck.InputName"/>: what its pods ask of the scheduler.</summary>
/// <param name="Pod">The parts of the pod spec that decide on which nodes a pod fits.</param>
internal sealed record WorkloadInput(string Name, JsonObject Pod)
{
    /// <inheritdoc cref="WorkloadDemand.Surges"/>
    public bool Surges { get; init; }

    public ImmutableArray<SpreadRule> Spreads { get; init; } = [];

    /// <summary>Whether the pods must also be spread evenly over the <see cref="RequirableKeys"/>.</summary>
    public bool FollowsRequirableKeys { get; init; }
}

/// <summary>A declared workload, compared with the pods that it has now. Pure.</summary>
internal sealed class DeclaredWorkload
{
    private readonly WorkloadInput _input;
    private readonly DeclaredObject _declared;
    private readonly V1PodSpec _spec;
    private readonly Room _requests;

    /// <summary>Each declared pod, with the pod that exists for it.</summary>
    private readonly List<(string Name, V1Pod? Existing)> _pods;

    /// <param name="namespacePods">The pods in the workload's namespace.</param>
    public DeclaredWorkload(WorkloadInput input, DeclaredObject declared, IEnumerable<V1Pod> namespacePods)
    {
        _input = input;
        _declared = declared;
        _spec = input.Pod.As<V1PodSpec>();
        _requests = _spec.Requests();
        var existing = namespacePods.Where(pod => declared.Selects(pod.Labels().OrEmpty())).ToList();
        _pods = [.. declared.Kind == Kinds.StatefulSet ? PairByName(existing) : PairByCount(existing)];
    }

    /// <summary>Whether the scheduler has to find a node for one of the pods.</summary>
    public bool NeedsRoom => _pods.Any(pod => pod.Existing?.Spec?.NodeName is null || IsReplaced(pod.Existing));

    /// <summary>Whether a pod that needs a node may be bound to some nodes by its volumes.</summary>
    public bool HasPvcs => _pods.Any(pod => pod.Existing?.Pvcs().Any() is true);

    /// <param name="volumes">The PersistentVolumes by the names of their PVCs.</param>
    /// <param name="requirableKeys">The preflight's <see cref="RequirableKeys"/>.</param>
    public WorkloadDemand ToDemand(
        NodeList nodes, IReadOnlyDictionary<string, V1PersistentVolume> volumes, IEnumerable<string> requirableKeys)
    {
        var available = nodes.UsableBy(_spec).Where(node => node.IsAvailable).Select(node => node.Place.Node);
        var evenKeys = _input.FollowsRequirableKeys ? requirableKeys : [];
        return new WorkloadDemand(_requests, [.. _pods.Select(pod => DemandOf(pod.Name, pod.Existing))], [.. available])
        {
            Spreads = [.. _input.Spreads, .. evenKeys.Select(key => new SpreadRule(key, MaxSkew: 1))],
            Surges = _input.Surges,
        };

        PodDemand DemandOf(string name, V1Pod? pod)
        {
            if (pod?.Spec is null)
                return new PodDemand(name);

            var mounted = pod.Pvcs().Where(volumes.ContainsKey).Select(pvc => volumes[pvc]).ToList();
            return new PodDemand(name)
            {
                Current = pod.Spec.NodeName is { } node ? new PodOnNode(node, pod.Spec.Requests()) : null,
                IsReplaced = IsReplaced(pod),
                VolumeNodes = mounted.Count == 0 ? null : [.. nodes.PlacesFor(mounted).Select(place => place.Node)],
            };
        }
    }

    /// <summary>Admission controllers add containers and selectors, so a pod may have more than is declared.</summary>
    private bool IsReplaced(V1Pod pod) => _requests.Exceeds(pod.Spec.Requests())
        || _spec.NodeSelector.OrEmpty().Except(pod.Spec.NodeSelector.OrEmpty()).Any();

    private IEnumerable<(string, V1Pod?)> PairByName(List<V1Pod> existing)
    {
        var byName = existing.ToDictionary(pod => pod.Name());
        var names = _declared.Replicas is null ? byName.Keys : _declared.PodNames;
        return names.Select(name => (name, byName.GetValueOrDefault(name)));
    }

    /// <summary>The pods of a Deployment get random names, so messages only give the beginning.</summary>
    private IEnumerable<(string, V1Pod?)> PairByCount(List<V1Pod> existing)
    {
        var bestFirst = existing.OrderBy(pod => pod.IsTerminating()).ThenBy(pod => pod.Spec?.NodeName is null).ToList();
        return Enumerable.Range(0, _declared.Replicas ?? Math.Max(1, existing.Count))
            .Select(index => ($"{_declared.Name}-*", bestFirst.ElementAtOrDefault(index)));
    }
}
