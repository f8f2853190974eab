using System.Text.Json;
using Pulumi;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Shared;

namespace RedisInfra.Components;

/// <summary>
/// Declares the resources that manage Redis itself: the drain before the pods, and the topology after them.
/// </summary>
internal static class ClusterActions
{
    public static Drain DeclareDrain(ClusterScope scope, StableIps ips) => new(
        scope.ChildName("drain"), Args(scope, Output.Create(DeclaredSpec(scope))),
        scope.ProtectedChild([scope.Credentials.Secret, ips]));

    public static Topology DeclareTopology(ClusterScope scope, ClusterWorkloads members, params Resource[] dependsOn)
    {
        var timeoutMs = scope.Args.NodeTimeout.Apply(timeout => (int)timeout.TotalMilliseconds);
        var spreadsMasters = scope.Args.Placement.SpreadMasters && scope.Spec.ReplicasPerShard > 0;
        var spec = Output.Tuple(PlacedSpec(scope, members.Drain), timeoutMs)
            .Apply(values => values.Item1 with { NodeTimeoutMs = values.Item2, SpreadsMasters = spreadsMasters });
        var args = Args(scope, spec);
        args.Workloads = ServerSet.Digests(members.Sets);
        var options = scope.Child([members.Headless, members.Rollout, .. dependsOn]);
        return new Topology(scope.ChildName("topology"), args, options);
    }

    /// <summary>The cluster's spec, with each member in the shard that it really belongs to.</summary>
    public static Output<ClusterSpec> PlacedSpec(ClusterScope scope, Drain drain)
    {
        var declared = DeclaredSpec(scope);
        if (!declared.KeepsShards)
            return Output.Create(declared);

        // In unit tests of a program, the drain has no outputs.
        return drain.CheckedSpec.Apply(json => json.ValueKind == JsonValueKind.Object
            ? SpecJson.Read<ClusterSpec>(JsonSerializer.SerializeToNode(json))
            : declared);
    }

    private static ClusterSpec DeclaredSpec(ClusterScope scope)
    {
        var members = scope.Layout.Members.Select(member => new Member(
            member.Pod, member.Shard, member.Index, $"{member.Pod}.{scope.Layout.HeadlessName}", ServerDefaults.Port));
        return new ClusterSpec(scope.Spec.Name, [.. members])
        {
            // The number in a pod's name doesn't show its shard if the number of replicas has changed.
            KeepsShards = scope.Spec.Workload == RedisWorkload.Single,
            Balance = scope.Args.Balance == RedisBalance.Bytes ? SlotBalance.Bytes : SlotBalance.Slots,
        };
    }

    private static TopologyArgs Args(ClusterScope scope, Output<ClusterSpec> spec)
    {
        var kubernetes = VolumeBuilder.Access(
            scope, scope.Data.PvcLabels, scope.Spec.Storage, caSecret: scope.Credentials.CaSecret);
        return scope.TopologyArgsFor(spec, kubernetes);
    }
}
