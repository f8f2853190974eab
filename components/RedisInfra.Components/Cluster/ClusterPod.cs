using System.Globalization;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>Creates the pod template of the members.</summary>
internal static class ClusterPod
{
    public static PodTemplateSpecArgs Template(ClusterScope scope, VersionedConfig config, int? shard)
    {
        var (args, server) = (scope.Args, Container(scope));
        var spec = PodParts.Spec(
            scope, args, RedisClusterDefaults.GraceSeconds, scope.PlacementOf(shard), config, [scope.Data],
            server);
        spec.Volumes.Add(scope.Logins.OfMembers(OwnUser.Admin, OwnUser.Replica));
        spec.Volumes.Add(SetVolume.Of(scope.Layout.SetName));
        ClusterIps.Mount(scope, spec, server);
        return PodParts.Template(
            args.Pod, Labels.Of(scope.Spec.Name, Labels.NodeComponent, shard), config.Annotations(), spec);
    }

    private static ContainerArgs Container(ClusterScope scope)
    {
        var container = ServerContainer.Of(
            scope.Args.Image, scope.Args.ImagePullPolicy, scope.Args.Resources, scope.Data.Mount);
        container.VolumeMounts.Add(SetVolume.Mount());
        container.Ports.Add(new ContainerPortArgs
        {
            Name = "bus",
            ContainerPortValue = RedisClusterDefaults.BusPort,
            Protocol = "TCP",
        });
        // The address is read at each start, because it changes each time.
        container.Env.Add(ContainerParts.FromField("POD_IP", "status.podIP"));
        container.Env.Add(new EnvVarArgs { Name = "REDIS_DOMAIN", Value = scope.Domain });
        container.Env.Add(new EnvVarArgs
        {
            Name = "REDIS_RESTART_DELAY_SECONDS",
            Value = scope.Args.NodeTimeout.Apply(RestartDelaySeconds),
        });
        container.Lifecycle = new LifecycleArgs
        {
            PreStop = new LifecycleHandlerArgs
            {
                Exec = ContainerParts.Script("stop.sh", RedisClusterDefaults.HandoverSeconds),
            },
        };
        return container;
    }

    /// <summary>The time for failure detection and an election, which take up to twice the node timeout.</summary>
    private static string RestartDelaySeconds(TimeSpan nodeTimeout) =>
        ((int)Math.Ceiling(nodeTimeout.TotalSeconds * 2) + 2).ToString(CultureInfo.InvariantCulture);
}
