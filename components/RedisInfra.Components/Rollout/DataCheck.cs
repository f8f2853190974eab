using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>
/// Runs before the workloads of servers change. It compares the servers' data with the configuration that they would
/// restart with, and refuses a change after which they would lose data or wouldn't start. It also checks the existing
/// data folders that new members would start on, and tells each agent which folders belong to its member.
/// </summary>
internal sealed class DataCheck(string name, DataCheck.Args args, CustomResourceOptions options)
    : RedisInfraResource<DataCheck, DataCheck.Args>(name, args, options)
{
    /// <summary>Whether the user has accepted that the restarts of this change lose keys.</summary>
    [Output("allowsLoss")]
    public Output<bool> AllowsLoss { get; private set; } = null!;

    /// <summary>
    /// The UIDs of the pods whose restart was checked. A consent only applies to these pods, because a transformation
    /// or kubectl can change a template without the check seeing it. "always" stands for all pods.
    /// </summary>
    [Output("checkedPods")]
    public Output<ImmutableArray<string>> CheckedPods { get; private set; } = null!;

    /// <summary>The id of the change, from which consent codes are derived; "" while it isn't known.</summary>
    [Output("changeId")]
    public Output<string> ChangeId { get; private set; } = null!;

    /// <param name="role">The role of the resource among the component's children.</param>
    /// <param name="sets">The workloads of servers that share the keys. They have the same settings.</param>
    /// <param name="settings">
    /// The image, the memory and the configuration of the servers. This method fills in the rest of the spec.
    /// </param>
    /// <param name="dependsOn">
    /// The resources that move keys before the restart, and everything that a pod with an agent mounts.
    /// </param>
    internal static DataCheck Create(
        string role, IReadOnlyList<ServerSet> sets, Output<DataCheckSpec> settings,
        params IEnumerable<Resource> dependsOn)
    {
        var first = sets[0];
        var scope = first.Scope;
        // All servers with volumes have a data check, and it covers exactly the servers that share the keys.
        scope.Inventory.Costs.AddPvcs(scope.ObjectName(role), sets);
        var volumes = Output.All(first.Volumes.Select(volume => volume.Describe()));
        var spec = Output.Tuple(settings, volumes).Apply(values => values.Item1 with
        {
            Subject = $"{scope.TopComponent.GetType().Name} \"{scope.TopComponent.GetResourceName()}\"",
            Pods = Labels.Text(first.Selector.Where(label => label.Key != Labels.Shard).ToDictionary()),
            Kind = first.Kind,
            Members = [.. sets.SelectMany(set => set.Pods)],
            Volumes = values.Item2,
            FoldersSecret = values.Item2.All(volume => volume.IsEphemeral) ? null : first.Ownership.SecretName,
            Persists = first.Persists,
            HasReplicas = first.HasReplicas,
        });
        var args = new Args(spec)
        {
            Kubernetes = scope.Kubernetes,
            Template = first.Template,
            Workloads = ServerSet.Digests(sets),
        };
        return new DataCheck(scope.ChildName(role), args, scope.Child([.. dependsOn]));
    }

    internal sealed class Args(Input<DataCheckSpec> spec) : SpecArgs<DataCheckSpec>(spec)
    {
        /// <summary>The pod template of the first workload. Test pods are made from it.</summary>
        [Input("template", required: true)]
        public required Input<PodTemplateSpecArgs> Template { get; init; }

        /// <summary>The digest of each workload's pod template, by the name of the workload.</summary>
        [Input("workloads", required: true)]
        public required InputMap<string> Workloads { get; init; }

        /// <summary>Set by the provider: the id of the last change of the workloads.</summary>
        [Input("change")]
        public Input<string>? Change { get; }

        /// <summary>Set by the provider: the UIDs of the pods that this change restarts.</summary>
        [Input("restarts")]
        public InputList<string>? Restarts { get; }

        /// <summary>
        /// Set by the provider: a counter that forces an update while pods may have to restart, or data folders need
        /// work.
        /// </summary>
        [Input("forcedUpdate")]
        public Input<int>? ForcedUpdate { get; }
    }
}
