using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;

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
        var account = PodBuilder.Account(scope);
        Resource[] neededByPods = [config.Files, scope.Credentials.Secret, account, .. DeclareExports(scope)];

        var sets = scope.Layout.Workloads.Select(workload => Describe(scope, workload, config)).ToList();
        scope.Inventory.Costs.AddShards(scope.Args.Shards, scope.Args);
        var settings = ServerConfig.CheckOf(scope, scope.Args, scope.Args.Shards);
        var dataCheck = DataCheck.Create("data-check", sets, settings, [drain, .. neededByPods]);
        var memberList = ClusterActions.DeclareMemberList(scope, drain);

        Resource[] dependsOn = [dataCheck, headless, memberList, .. neededByPods];
        Resource[] statefulSets = [.. sets.Select(set => set.Declare(drain, dependsOn))];
        var rollout = Rollout.Create(
            scope, "rollout", dataCheck, sets, statefulSets, MovesOf(scope), new(scope.Args.ShardsAtOnce));
        return new ClusterWorkloads(sets, drain, headless, rollout);
    }

    /// <summary>Only replicas move. In a single StatefulSet, the scheduler doesn't know the shards.</summary>
    private static MovedPods? MovesOf(ClusterScope scope)
    {
        if (scope.Args.ReplicasPerShard == 0)
            return null;
        return scope.Args.Workload == RedisWorkload.Single ? MovedPods.Servers : MovedPods.Shards;
    }

    private static ServerSet Describe(ClusterScope scope, ClusterWorkload workload, VersionedConfig config)
    {
        var args = scope.Args;
        // The Topology writes this Secret after the pods have started, and only while masters are spread.
        var zones = new SecretVolumeSourceArgs { SecretName = $"{scope.Name}-{PodLayout.Zones}", Optional = true };
        var pod = AgentPod.ForRedis(scope, args, ServerKind.Cluster) with
        {
            Set = (scope.SetName, scope.Domain),
            Env =
            [
                ContainerBuilder.FromField(PodLayout.NodeName, "spec.nodeName"),
                ContainerBuilder.FromField(PodLayout.PodZone, $"metadata.labels['{Place.ZoneLabel}']"),
            ],
            Folders = [ClusterIps.Folder(scope), (PodLayout.Zones, zones, PodLayout.ZonesFolder)],
        };
        var server = ServerContainer.Create(args, pod.Resources, scope.Data);
        server.Ports.Add(ContainerBuilder.Port("bus", RedisClusterDefaults.BusPort));
        var spec = pod.Spec(args.GraceSeconds, scope.PlacementOf(workload.Shard), config, server, scope.Data);
        spec.Volumes.Add(scope.Credentials.VolumeForClusterMember(SystemUser.Admin, SystemUser.Replica));

        var selector = Labels.Selector(scope.Name, workload.Shard);
        var template = PodBuilder.Template(args, Labels.WithSeed(Labels.ForPods(selector)), config.Annotations(), spec);
        var pods = scope.Layout.PodsOf(workload).Order(StringComparer.Ordinal).ToList();
        return new ServerSet(scope, workload.Role, workload.Name, selector, pods, template)
        {
            Volumes = [scope.Data],
            Persists = !scope.Args.Server.Persistence.IsNone,
            HasReplicas = scope.Args.ReplicasPerShard > 0,
        };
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
