using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the resources that manage Redis itself, one before the pods and one after them.</summary>
internal static class ClusterActions
{
    public static ClusterDrain Drain(ClusterScope scope, params Resource[] dependsOn)
    {
        var args = new ClusterDrainArgs
        {
            ClusterName = scope.Spec.Name,
            Username = SystemUser.Provider.Name,
            Password = scope.Credentials.PasswordOf(SystemUser.Provider),
            Kubernetes = Reach(scope),
        };
        foreach (var member in Members(scope))
            args.Members.Add(member);
        // The number in a pod's name doesn't show its shard if the number of replicas has changed.
        if (scope.Spec.Workload == RedisWorkload.Single)
            args.KeepsShards = true;
        return new ClusterDrain(scope.ChildName("drain"), args, scope.Guard([scope.Credentials.Secret, .. dependsOn]));
    }

    public static ClusterTopology Topology(
        ClusterScope scope, IEnumerable<ServerSet> sets, ClusterDrain drain, params Resource[] dependsOn)
    {
        var args = new ClusterTopologyArgs
        {
            ClusterName = scope.Spec.Name,
            Username = SystemUser.Provider.Name,
            Password = scope.Credentials.PasswordOf(SystemUser.Provider),
            NodeTimeoutMs = scope.Args.NodeTimeout.Apply(timeout => (int)timeout.TotalMilliseconds),
            Kubernetes = Reach(scope),
        };
        if (scope.Spec.Workload == RedisWorkload.Single)
        {
            args.Members = Placed(scope, drain);
        }
        else
        {
            foreach (var member in Members(scope))
                args.Members.Add(member);
        }

        foreach (var set in sets)
            args.Workloads.Add(set.Digest);
        return new ClusterTopology(scope.ChildName("topology"), args, scope.Child(dependsOn));
    }

    private static KubernetesTargetArgs Reach(ClusterScope scope) => VolumeBuilder.Access(
        scope, scope.Data.ClaimLabels, scope.Spec.Storage,
        caSecret: scope.Credentials.CaSecret);

    /// <summary>The members with their current shards. In unit tests of a program, the drain has no outputs.</summary>
    private static Output<ImmutableArray<ClusterMemberArgs>> Placed(ClusterScope scope, ClusterDrain drain) =>
        drain.Members.Apply(members => members.IsDefault ? [.. Members(scope)]
            : members.Select(member => new ClusterMemberArgs
            {
                Name = member.Name,
                Shard = member.Shard,
                Index = member.Index,
                Host = member.Host,
                Port = member.Port,
            }).ToImmutableArray());

    private static IEnumerable<ClusterMemberArgs> Members(ClusterScope scope) =>
        scope.Layout.Members.Select(member => new ClusterMemberArgs
        {
            Name = member.Pod,
            Shard = member.Shard,
            Index = member.Index,
            Host = scope.Domain.Apply(domain => $"{member.Pod}.{domain}"),
            Port = ServerDefaults.Port,
        });
}
