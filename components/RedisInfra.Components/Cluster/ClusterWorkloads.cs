using Pulumi;
using Pulumi.Kubernetes.Apps.V1;

namespace RedisInfra.Components;

/// <summary>Declares the StatefulSets with their volumes and PodDisruptionBudgets.</summary>
internal static class ClusterWorkloads
{
    public static IReadOnlyList<ServerSet> Create(ClusterScope scope, VersionedConfig config) =>
    [
        .. from workload in scope.Layout.Workloads
           select new ServerSet(
               scope, workload.Role, workload.Name,
               Labels.Create(scope.Name, Labels.NodeComponent, workload.Shard),
               Labels.Selector(scope.Name, workload.Shard), scope.Layout.HeadlessName,
               [.. scope.Layout.PodsOf(workload).Order(StringComparer.Ordinal)],
               ClusterPod.Template(scope, config, workload.Shard))
           {
               Volumes = [scope.Data],
               Persists = !scope.Spec.Persistence.IsNone,
               HasReplicas = scope.Spec.ReplicasPerShard > 0,
           },
    ];

    public static IReadOnlyList<StatefulSet> Declare(
        ClusterScope scope, IReadOnlyList<ServerSet> sets, Drain drain, params IEnumerable<Resource> dependsOn)
    {
        foreach (var workload in scope.Layout.Workloads)
        {
            Workloads.Budget(
                scope, $"{workload.Role}-budget", workload.Name, Labels.Create(scope.Name, "budget", workload.Shard),
                Labels.Selector(scope.Name, workload.Shard));
        }

        Resource[] before = [.. dependsOn];
        return [.. sets.Select(set => set.Declare(drain, before))];
    }

    /// <summary>Declares the NFS volumes of the members, if they have any.</summary>
    public static IEnumerable<Resource> Exports(ClusterScope scope) =>
        from shard in scope.Layout.Members.GroupBy(member => member.Shard)
        from resource in scope.Data.Exports(
            scope, Labels.Create(scope.Name, "volume", shard.Key), scope.Name, shard.Select(member => member.Pod))
        select resource;
}
