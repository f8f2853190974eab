using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>
/// Restarts the pods of StatefulSets when their template has changed: replicas before their master, in rounds that
/// begin only while all pods are ready. The StatefulSets have the update strategy OnDelete. It also waits for the
/// pods of new or changed StatefulSets, and moves pods that share a node or zone needlessly.
/// </summary>
internal sealed class Rollout(string name, Rollout.Args args, CustomResourceOptions options)
    : RedisInfraResource<Rollout, Rollout.Args>(name, args, options)
{
    /// <summary>The StatefulSets whose pods were last waited for, each as "uid/generation".</summary>
    [Output("awaited")]
    public Output<ImmutableArray<string>> Awaited { get; private set; } = null!;

    /// <param name="scope">The component's scope.</param>
    /// <param name="role">The role of the resource among the component's children.</param>
    /// <param name="check">The data check of these servers, which knows what the user has consented to.</param>
    /// <param name="sets">The StatefulSets, in the order in which their pods restart.</param>
    /// <param name="declared">The resources of these StatefulSets.</param>
    /// <param name="moves">The kind of these pods if they may move to other nodes; otherwise null.</param>
    /// <param name="pace">Which pods may restart at the same time; null for one after another.</param>
    internal static Rollout Create(
        ComponentScope scope, string role, DataCheck check, IReadOnlyList<ServerSet> sets, Resource[] declared,
        MovedPods? moves, Pace? pace = null)
    {
        pace ??= new Pace();
        var pods = Labels.Text(new Dictionary<string, string> { [Labels.Instance] = scope.Name });
        var spec = new RolloutSpec(scope.Name, pods, [.. sets.Select(set => set.Name)], pace.MaxUnavailable)
        {
            Sizes = sets.ToDictionary(set => set.Name, set => set.Pods.Count),
            Moves = MayMovePods(scope) ? moves : null,
            PodsAreShards = pace.PodsAreShards ? true : null,
        };
        var args = new Args(spec)
        {
            Kubernetes = scope.Kubernetes,
            Template = sets[0].Template,
            Workloads = ServerSet.Digests(sets),
            AllowsLoss = check.AllowsLoss,
            // Mocks of users' tests return no outputs.
            CheckedPods = check.CheckedPods.Apply(uids => uids.IsDefault ? ImmutableArray<string>.Empty : uids),
            ChangeId = check.ChangeId,
            Generations = GenerationsOf(sets, declared.Cast<StatefulSet>()),
        };
        var options = scope.ProtectedChild([.. declared, .. pace.After]);
        // Without a preview, a refused template has already been applied. At least no pod restarts with it.
        foreach (var set in sets)
            options.DependsOn.AddRange(set.TransformCheck);
        return new Rollout(scope.ChildName(role), args, options);
    }

    /// <summary>
    /// Declares the Rollout that moves proxies. Their Deployment restarts them by itself. The Rollout comes after all
    /// other children, so that no proxy moves while keys are imported through the proxies.
    /// </summary>
    internal static void DeclareForProxies(ComponentScope scope, Dictionary<string, string> selector)
    {
        var spec = new RolloutSpec(scope.Name, Labels.Text(selector), Workloads: [], MaxUnavailable: 1);
        var args = new Args(spec with { Moves = MayMovePods(scope) ? MovedPods.Proxies : null })
        {
            Kubernetes = scope.Kubernetes,
            Workloads = new InputMap<string>(),
            AllowsLoss = false,
        };
        _ = new Rollout(scope.ChildName("proxy-rollout"), args, scope.ChildAfterAll());
    }

    private static InputMap<int> GenerationsOf(IEnumerable<ServerSet> sets, IEnumerable<StatefulSet> declared)
    {
        var generations = new InputMap<int>();
        foreach (var (set, resource) in sets.Zip(declared))
            generations.Add(set.Name, Output.Unsecret(resource.Metadata.Apply(metadata => metadata?.Generation ?? 0)));
        return generations;
    }

    private static bool MayMovePods(ComponentScope scope) =>
        scope.Args.Placement.FaultTolerance != RedisFaultTolerance.None;

    /// <param name="MaxUnavailable">How many shards may restart a pod at the same time.</param>
    /// <param name="PodsAreShards">Whether each pod is a shard, and not each StatefulSet.</param>
    internal sealed record Pace(int MaxUnavailable = 1, bool PodsAreShards = false)
    {
        /// <summary>The Rollouts of other shards, which must have ended first.</summary>
        public IEnumerable<Resource> After { get; init; } = [];
    }

    internal sealed class Args(RolloutSpec spec) : SpecArgs<RolloutSpec>(spec)
    {
        /// <summary>The digest of each StatefulSet's pod template, by the name of the StatefulSet.</summary>
        [Input("workloads", required: true)]
        public required InputMap<string> Workloads { get; init; }

        /// <summary>
        /// Whether a pod may be deleted even though it has keys that are neither on a volume nor on a replica.
        /// </summary>
        [Input("allowsLoss")]
        public required Input<bool> AllowsLoss { get; init; }

        /// <summary>The pod template of the servers, to find edits by hand.</summary>
        [Input("template")]
        public Input<PodTemplateSpecArgs>? Template { get; init; }

        /// <inheritdoc cref="DataCheck.CheckedPods"/>
        [Input("checkedPods")]
        public InputList<string>? CheckedPods { get; init; }

        /// <inheritdoc cref="DataCheck.ChangeId"/>
        [Input("changeId")]
        public Input<string>? ChangeId { get; init; }

        /// <summary>
        /// The generation with which Pulumi has left each StatefulSet, by its name. It tells the result of a transform
        /// from an edit by hand.
        /// </summary>
        [Input("generations")]
        public InputMap<int>? Generations { get; init; }
    }
}
