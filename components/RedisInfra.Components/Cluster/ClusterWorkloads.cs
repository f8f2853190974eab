using Pulumi;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>The StatefulSets of the members, and the resources that run before and after they change.</summary>
/// <param name="Sets">The descriptions of the StatefulSets.</param>
/// <param name="Drain">The resource that removes members before their pods are deleted.</param>
/// <param name="Headless">The Service for the members' DNS names.</param>
/// <param name="Rollout">The resource after which the pods are ready.</param>
internal sealed record ClusterWorkloads(IReadOnlyList<ServerSet> Sets, Drain Drain, Resource Headless, Rollout Rollout)
{
    public static ClusterWorkloads Declare(ClusterScope scope)
    {
        var config = RedisClusterConfig.Create(scope);
        var headless = ClusterServices.Headless(scope);
        // The drain's output is the size of each StatefulSet, so no pod is deleted before its member has been removed.
        var drain = ClusterActions.DeclareDrain(scope, ClusterIps.Create(scope));
        var account = PodBuilder.Account(scope, Labels.Create(scope.Name, "account"));
        Resource[] neededByPods = [config.Files, scope.Credentials.Secret, account, .. DeclareExports(scope)];

        var sets = scope.Layout.Workloads.Select(workload => Describe(scope, workload, config)).ToList();
        scope.Inventory.Costs.AddShards(scope.Spec.Shards, scope.Args);
        var settings = ServerConfig.CheckOf(scope, scope.Args, scope.Spec.Shards);
        var dataCheck = DataCheck.Create("data-check", sets, settings, [drain, .. neededByPods]);
        var memberList = ClusterMemberList.Create(scope, drain);
        DeclareBudgets(scope);

        Resource[] dependsOn = [dataCheck, headless, memberList, .. neededByPods];
        Resource[] statefulSets = [.. sets.Select(set => set.Declare(drain, dependsOn))];
        var rollout = Rollout.Create(
            scope, "rollout", dataCheck, sets, statefulSets, MovesOf(scope), scope.Args.ShardsAtOnce);
        return new ClusterWorkloads(sets, drain, headless, rollout);
    }

    /// <summary>Only replicas move. In a single StatefulSet, the scheduler doesn't know the shards.</summary>
    private static MovedPods? MovesOf(ClusterScope scope)
    {
        if (scope.Spec.ReplicasPerShard == 0)
            return null;
        return scope.Spec.Workload == RedisWorkload.Single ? MovedPods.Servers : MovedPods.Shards;
    }

    private static ServerSet Describe(ClusterScope scope, ClusterWorkload workload, VersionedConfig config)
    {
        var labels = Labels.Create(scope.Name, Labels.NodeComponent, workload.Shard);
        var selector = Labels.Selector(scope.Name, workload.Shard);
        var pods = scope.Layout.PodsOf(workload).Order(StringComparer.Ordinal).ToList();
        var template = ClusterPod.Template(scope, config, workload.Shard);
        return new ServerSet(
            scope, workload.Role, workload.Name, labels, selector, scope.Layout.HeadlessName, pods, template)
        {
            Volumes = [scope.Data],
            Persists = !scope.Spec.Persistence.IsNone,
            HasReplicas = scope.Spec.ReplicasPerShard > 0,
        };
    }

    private static void DeclareBudgets(ClusterScope scope)
    {
        foreach (var workload in scope.Layout.Workloads)
        {
            Workloads.Budget(
                scope, $"{workload.Role}-budget", workload.Name, Labels.Create(scope.Name, "budget", workload.Shard),
                Labels.Selector(scope.Name, workload.Shard));
        }
    }

    /// <summary>Declares the NFS volumes of the members, if they have any.</summary>
    private static List<Resource> DeclareExports(ClusterScope scope)
    {
        var exports = new List<Resource>();
        foreach (var shard in scope.Layout.Members.GroupBy(member => member.Shard))
        {
            var labels = Labels.Create(scope.Name, "volume", shard.Key);
            exports.AddRange(scope.Data.Exports(scope, labels, scope.Name, shard.Select(member => member.Pod)));
        }

        return exports;
    }
}
