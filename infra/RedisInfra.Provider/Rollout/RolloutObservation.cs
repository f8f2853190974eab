using System.Collections.Immutable;
using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Rollout;

/// <summary>The StatefulSets and pods that a Rollout's selector matches, and what follows from them.</summary>
internal sealed record RolloutObservation(
    SpecInputs<RolloutSpec> Inputs, IReadOnlyList<V1StatefulSet> AllSets, IReadOnlyList<V1Pod> AllPods,
    PodRevisions Revisions, ResizeSupport Support)
{
    private readonly Dictionary<string, string> _digests = Inputs.Digests;
    private readonly Dictionary<string, long> _appliedGenerations = Inputs.AppliedGenerations;
    private readonly DeclaredPod? _template = DeclaredPod.From(Inputs.Bag);

    /// <summary>The declared StatefulSets that exist, in their order.</summary>
    public IReadOnlyList<V1StatefulSet> Sets { get; } =
        [.. Inputs.Workloads.Join(AllSets, name => name, set => set.Name(), (_, set) => set)];

    /// <summary>The pods that the declared StatefulSets should have, as far as they exist.</summary>
    public IEnumerable<V1Pod> Pods => AllPods.IntersectBy(Sets.SelectMany(set => set.PodNames()), pod => pod.Name());

    public IReadOnlyList<string> MissingSets { get; } = [.. Inputs.Workloads.Except(AllSets.Select(set => set.Name()))];

    /// <summary>The names of the pods that have outlived their declared StatefulSet.</summary>
    public IReadOnlyList<string> Orphans =>
    [
        .. from pod in AllPods
           where !pod.IsTerminating() && MissingSets.Any(set => StatefulSetPods.IsPodOf(set, pod.Name()))
           select pod.Name(),
    ];

    /// <summary>The names of the pods that aren't ready, or may only be ready between two crashes.</summary>
    public IReadOnlyList<string> Broken =>
        [.. Pods.Where(pod => !PodDiagnosis.IsReady(pod) || IsCrashing(pod)).Select(pod => pod.Name())];

    public bool IsAnyCrashing => Pods.Any(IsCrashing);

    /// <summary>Whether a StatefulSet doesn't have its declared template yet.</summary>
    public bool HasNewTemplate => Sets.Any(set => _digests[set.Name()] != set.GetAnnotation(TemplateAnnotation.Key));

    /// <summary>Whether a pod has another revision than its StatefulSet.</summary>
    public bool HasOtherRevisions => Find(StuckPods.HasOtherRevision).Length > 0;

    /// <summary>For the name of each StatefulSet, a string that changes with its spec.</summary>
    public Dictionary<string, string> Generations =>
        Sets.ToDictionary(set => set.Name(), set => $"{set.Uid()}/{set.Generation()}");

    /// <summary>
    /// The pods that have to restart, in the order of their workloads. An edit by hand that the update hasn't reverted
    /// isn't spread to the pods.
    /// </summary>
    public ImmutableArray<RolloutPod> Outdated => Find((pod, set) => IsDue(pod, set) && InPlace(pod, set) is null);

    /// <summary>The pods that grow in place, and whose containers don't have the new size yet.</summary>
    public IEnumerable<PodResize> Ungranted =>
        InPlaceUpdates.Where(update => update.Grows).Select(update => update.Resize).Where(resize => !resize.IsGranted);

    /// <summary>
    /// The pods that can be marked with their new template. A server only gets a larger budget when each member of its
    /// shard has the memory, because a replica has to hold whatever its master accepts.
    /// </summary>
    public IEnumerable<InPlaceUpdate> ReadyForTemplate
    {
        get
        {
            var small = Ungranted.Select(resize => resize.Pod.Name()).Concat(Outdated.Select(pod => pod.Name));
            var waiting = AllPods.IntersectBy(small, pod => pod.Name()).Select(ShardOf).ToHashSet();
            return InPlaceUpdates.Where(update => !update.Grows || !waiting.Contains(ShardOf(update.Pod)));
        }
    }

    private IEnumerable<InPlaceUpdate> InPlaceUpdates =>
        from set in Sets
        join pod in AllPods on set.Name() equals StuckPods.SetOf(pod)
        where IsDue(pod, set)
        let update = InPlace(pod, set)
        where update is not null
        select update;

    /// <summary>Whether pods lack their template, or will when an edit by hand is reverted.</summary>
    public bool HasDrifted => Find(IsDue).Length > 0
        || Find((pod, set) => ForecastFor(pod).RestartsOnRevert(pod, KubeModels.ToJson(set)) is true).Length > 0;

    /// <summary>Leaves out the pods that a scale-in removes before the Rollout runs, for a preview.</summary>
    public RolloutObservation AfterScaleIn()
    {
        var sets = AllSets.Select(Shrunk).ToList();
        var removed = AllSets.SelectMany(set => set.PodNames()).Except(sets.SelectMany(set => set.PodNames()));
        return new(Inputs, sets, [.. AllPods.ExceptBy(removed, pod => pod.Name())], Revisions, Support);

        V1StatefulSet Shrunk(V1StatefulSet set)
        {
            if (Inputs.Spec.Sizes?.TryGetValue(set.Name(), out var size) is not true || size >= set.Size())
                return set;

            var shrunk = KubeModels.ToJson(set).As<V1StatefulSet>();
            shrunk.Spec.Replicas = size;
            return shrunk;
        }
    }

    /// <summary>The pods with this forecast, for a preview, in which the StatefulSets aren't updated yet.</summary>
    /// <param name="last">The template of the last update; null if it isn't known.</param>
    public ImmutableArray<RolloutPod> Foresee(Forecast forecast, DeclaredPod? last) =>
        Find((pod, set) => (ForecastFor(pod) with { Last = last }).For(pod, KubeModels.ToJson(set)) == forecast);

    /// <summary>Why pods restart that only lack memory or CPU, for a preview.</summary>
    public IEnumerable<string> ForeseeObstacles() =>
        from set in Sets
        join pod in AllPods on set.Name() equals StuckPods.SetOf(pod)
        let obstacle = Support.ObstacleFor(pod)
        where obstacle is not null
        where (ForecastFor(pod) with { Support = null }).For(pod, KubeModels.ToJson(set)) == Forecast.Grows
        select obstacle;

    /// <inheritdoc cref="RestartRules.IsOutdated"/>
    public bool IsOutdated(V1Pod pod, V1StatefulSet set) => RestartRules.IsOutdated(pod, set, Revisions);

    /// <summary>
    /// The pods whose servers have crashed on their volumes, if a change such as a larger volume may have removed the
    /// cause.
    /// </summary>
    public ImmutableArray<RolloutPod> FindRepairable(IReadOnlyCollection<string> changedSets)
    {
        return Find((pod, set) => HasCrashed(pod) && IsChanged(pod, set));

        bool IsChanged(V1Pod pod, V1StatefulSet set) =>
            changedSets.Contains(set.Name()) || IsOutdated(pod, set);

        static bool HasCrashed(V1Pod pod) => !PodDiagnosis.IsEphemeral(pod)
            && !PodDiagnosis.IsRunning(pod, pod.ServerContainer())
            && PodDiagnosis.Diagnose(pod, events: []).Any(reason => reason.Kind == ReasonKind.CrashLoop);
    }

    /// <summary>Whether the StatefulSets in which no pod was deleted are still ready.</summary>
    public bool AreOtherShardsReady(IEnumerable<string> deleted)
    {
        var ready = AllPods.Where(PodDiagnosis.IsReady).Select(pod => pod.Name()).ToHashSet();
        var otherShards = Sets.Select(set => set.PodNames()).Where(names => !names.Intersect(deleted).Any());
        return otherShards.All(ready.IsSupersetOf);
    }

    private bool IsDue(V1Pod pod, V1StatefulSet set) => IsOutdated(pod, set) && !IsStillEdited(pod, set);

    /// <summary>Null if an outdated pod has to restart.</summary>
    private InPlaceUpdate? InPlace(V1Pod pod, V1StatefulSet set)
    {
        var current = Revisions.TemplateOf(pod);
        var next = Revisions.TemplateOf(set);
        var change = InPlaceRules.Between(current, next);
        var canGrow = change == TemplateChange.Growth && Support.ObstacleFor(pod) is null;
        return change == TemplateChange.Metadata || canGrow ? new(pod, set, current!, next!) : null;
    }

    private string? ShardOf(V1Pod pod) => Inputs.Spec.PodsAreShards is true ? pod.Name() : StuckPods.SetOf(pod);

    /// <summary>A field that a transform removes looks like an edit, but an edit also raises the generation.</summary>
    private bool IsStillEdited(V1Pod pod, V1StatefulSet set) =>
        set.Generation() != _appliedGenerations.GetValueOrDefault(set.Name())
        && ForecastFor(pod).LooksEdited(KubeModels.ToJson(set));

    /// <summary>The template is the one of the servers, and says nothing about Sentinels.</summary>
    private RestartForecast ForecastFor(V1Pod pod)
    {
        var template = pod.ServerContainer() == ServerContainers.Sentinel ? null : _template;
        return new(_digests, template, Last: null, Revisions) { Support = Support };
    }

    private bool IsCrashing(V1Pod pod) => PodDiagnosis.IsCrashing(pod, Support.Now);

    private ImmutableArray<RolloutPod> Find(Func<V1Pod, V1StatefulSet, bool> restarts)
    {
        var pods = AllPods.ToLookup(StuckPods.SetOf);
        var found = new List<RolloutPod>();
        foreach (var (index, set) in Sets.Index())
        {
            foreach (var pod in pods[set.Name()].Where(pod => restarts(pod, set)))
            {
                var planned = new RolloutPod(pod.Name(), index, PodDiagnosis.IsReady(pod), IsMaster: false);
                found.Add(Inputs.Spec.PodsAreShards is true ? planned.AsShardOf(set.Size()) : planned);
            }
        }

        return RolloutPlan.Order(found);
    }
}
