using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>Creates the pod template of the members.</summary>
internal static class ClusterPod
{
    public static PodTemplateSpecArgs Template(ClusterScope scope, VersionedConfig config, int? shard)
    {
        var args = scope.Args;
        // The Topology writes this Secret after the pods have started, and only while masters are spread.
        var zones = new SecretVolumeSourceArgs { SecretName = $"{scope.Name}-{PodLayout.Zones}", Optional = true };
        var pod = new AgentPod(scope, args.EffectiveResources, ServerKind.Cluster)
        {
            HasMemoryGuard = ServerConfig.IsGuarded(args),
            Set = (scope.Layout.SetName, scope.Domain),
            Env =
            [
                ContainerBuilder.FromField(PodLayout.NodeName, "spec.nodeName"),
                ContainerBuilder.FromField(PodLayout.PodZone, $"metadata.labels['{Place.ZoneLabel}']"),
            ],
            Ports = [ContainerBuilder.Port("bus", RedisClusterDefaults.BusPort)],
            Folders = [ClusterIps.Folder(scope), (PodLayout.Zones, zones, PodLayout.ZonesFolder)],
        };
        var spec = pod.RedisSpec(RedisClusterDefaults.GraceSeconds, scope.PlacementOf(shard), config, args, scope.Data);
        spec.Volumes.Add(scope.Credentials.VolumeForClusterMember(SystemUser.Admin, SystemUser.Replica));
        var labels = Labels.WithSeed(Labels.Create(scope.Spec.Name, Labels.NodeComponent, shard));
        return PodBuilder.Template(args, labels, config.Annotations(), spec);
    }
}
