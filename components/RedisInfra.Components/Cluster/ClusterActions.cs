using Pulumi;
using RedisInfra.Contract.Cluster;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Pods;

namespace RedisInfra.Components;

/// <summary>
/// Declares the resources that manage Redis itself: the drain before the pods, and the topology after them.
/// </summary>
internal static class ClusterActions
{
    public static Drain DeclareDrain(ClusterScope scope, StableIps ips)
    {
        var args = scope.TopologyArgsFor(Output.Create(DeclaredSpec(scope)), scope.Data);
        args.AllowDataLoss = Inputs.Optional(scope.AllowDataLoss);
        return new(scope.ChildName("drain"), args, scope.ProtectedChild([scope.Credentials.Secret, ips]));
    }

    public static Topology DeclareTopology(ClusterScope scope, ClusterWorkloads members, params Resource[] dependsOn)
    {
        var timeoutMs = (int)scope.Args.NodeTimeout.TotalMilliseconds;
        var spreadsMasters = scope.Args.Placement.SpreadMasters && scope.Args.ReplicasPerShard > 0;
        var spec = PlacedSpec(scope, members.Drain)
            .Apply(placed => placed with { NodeTimeoutMs = timeoutMs, SpreadsMasters = spreadsMasters });
        var args = scope.TopologyArgsFor(spec, scope.Data);
        args.Workloads = ServerSet.Digests(members.Sets);
        var options = scope.Child([members.Headless, members.Rollout, .. dependsOn]);
        return new Topology(scope.ChildName("topology"), args, options);
    }

    /// <summary>A member that has lost its disk asks the listed members for its identity.</summary>
    public static PodFiles DeclareMemberList(ClusterScope scope, Drain drain)
    {
        var members = Output.Tuple(PlacedSpec(scope, drain), scope.Domain).Apply(values => MemberLists.Write(
            values.Item1.Members.Select(member => new ListedMember(member.Shard, $"{member.Name}.{values.Item2}"))));
        var spec = new PodFilesSpec(scope.SetName, scope.LabelsOf("set"));
        return PodFiles.DeclareMutable(scope, "set", spec, new() { [PodLayout.Members] = members });
    }

    /// <summary>The cluster's spec, with each member in the shard that it really belongs to.</summary>
    private static Output<ClusterSpec> PlacedSpec(ClusterScope scope, Drain drain)
    {
        var declared = DeclaredSpec(scope);
        return declared.KeepsShards ? drain.SpecOr<ClusterSpec>(declared) : Output.Create(declared);
    }

    private static ClusterSpec DeclaredSpec(ClusterScope scope)
    {
        var members = scope.Layout.Members.Select(member => new Member(
            member.Pod, member.Shard, member.Index, $"{member.Pod}.{scope.NodesName}", ServerDefaults.Port));
        return new ClusterSpec(scope.Name, [.. members])
        {
            // The number in a pod's name doesn't show its shard if the number of replicas has changed.
            KeepsShards = scope.Args.Workload == RedisWorkload.Single,
            Balance = scope.Args.Balance == RedisBalance.Bytes ? SlotBalance.Bytes : SlotBalance.Slots,
        };
    }
}
