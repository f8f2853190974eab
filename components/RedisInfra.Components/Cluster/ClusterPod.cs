using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>Creates the pod template of the members.</summary>
internal static class ClusterPod
{
    public static PodTemplateSpecArgs Template(ClusterScope scope, VersionedConfig config, int? shard)
    {
        var args = scope.Args;
        var pod = new AgentPod(scope, args.Resources, ServerKind.Cluster)
        {
            Set = (scope.Layout.SetName, scope.Domain),
            Ports = [ContainerBuilder.Port("bus", RedisClusterDefaults.BusPort)],
            Folders = ClusterIps.Folders(scope),
        };
        var spec = pod.RedisSpec(RedisClusterDefaults.GraceSeconds, scope.PlacementOf(shard), config, args, scope.Data);
        spec.Volumes.Add(scope.Credentials.VolumeForClusterMember(SystemUser.Admin, SystemUser.Replica));
        return PodBuilder.Template(
            args.Pod, Labels.Create(scope.Spec.Name, Labels.NodeComponent, shard), config.Annotations(), spec);
    }
}
