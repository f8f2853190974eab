using Pulumi;

namespace RedisInfra.Components;

/// <summary>The StatefulSet of servers without replicas.</summary>
/// <param name="Set">Its description.</param>
/// <param name="Rollout">The resource after which its servers are ready.</param>
internal sealed record ShardWorkload(ServerSet Set, Rollout Rollout)
{
    /// <summary>Declares the StatefulSet with its files, its NFS volumes, its data check and its rollout.</summary>
    /// <param name="scope">The scope of the deployment.</param>
    /// <param name="layout">The servers.</param>
    /// <param name="drain">The resource that decides which servers may be removed.</param>
    /// <param name="neededByPods">What else must exist before the pods.</param>
    public static ShardWorkload Declare(RedisScope scope, ShardLayout layout, Drain drain, Resource[] neededByPods)
    {
        var config = ServerConfig.Declare(scope, layout.Server);
        var set = Describe(scope, layout, config);
        var volumeLabels = Labels.WithComponent(layout.Selector, "volume");
        var exports = layout.Data.Exports(scope, volumeLabels, layout.WorkloadName, set.Pods);
        Resource[] mounted = [config.Files, scope.Credentials.Secret, .. neededByPods, .. exports];

        scope.Inventory.Costs.AddShards(layout.Count, layout.Server);
        var settings = ServerConfig.CheckOf(scope, layout.Server, layout.Count);
        var dataCheck = DataCheck.Create($"{layout.RolePrefix}data-check", [set], settings, [drain, .. mounted]);
        var statefulSet = set.Declare(drain, [dataCheck, .. mounted]);
        var pace = new Rollout.Pace(layout.MaxUnavailable, PodsAreShards: true);
        var rollout = Rollout.Create(
            scope, $"{layout.RolePrefix}rollout", dataCheck, [set], [statefulSet], moves: null, pace);
        return new ShardWorkload(set, rollout);
    }

    private static ServerSet Describe(RedisScope scope, ShardLayout layout, VersionedConfig config)
    {
        var (server, selector, data) = (layout.Server, layout.Selector, layout.Data);
        var pod = AgentPod.ForRedis(scope, server) with { Ownership = new FolderOwnership(layout.WorkloadName) };
        var container = ServerContainer.Create(scope.Args, pod.Resources, data);
        var spec = pod.Spec(ShardLayout.GraceSeconds, scope.PlacementOf(selector), config, container, data);
        spec.Volumes.Add(scope.Credentials.For(server).VolumeForServer(SystemUser.Admin));
        var template = PodBuilder.Template(scope.Args, Labels.ForPods(selector), config.Annotations(), spec);
        return new ServerSet(scope, server.PoolName ?? "servers", layout.WorkloadName, selector, layout.Pods, template)
        {
            Group = layout.Group,
            Ownership = pod.Ownership,
            Volumes = [data],
            Persists = !server.Args.Persistence.IsNone,
        };
    }
}
