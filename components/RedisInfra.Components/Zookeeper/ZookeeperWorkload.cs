using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>Creates the StatefulSet of the servers.</summary>
internal static class ZookeeperWorkload
{
    private const string EnsembleFolder = "/etc/redisinfra-ensemble";
    private const string FoundedFolder = "/etc/redisinfra-founded";

    public static ServerSet Of(ZookeeperScope scope, VersionedConfig config, Output<string>? password, ServerTls? tls)
    {
        var args = scope.Args;
        var spec = PodParts.Spec(
            scope, args, ZookeeperDefaults.GraceSeconds, scope.Placement, config, scope.Volumes, [Container(scope)]);
        spec.Volumes.Add(Words("ensemble", scope.Spec.EnsembleName, isOptional: false));
        spec.Volumes.Add(Words("founded", scope.Spec.FoundedName, isOptional: true));
        if (tls?.Secret is { } secret)
            spec.Volumes.Add(ZookeeperTls.Volume(secret));
        var labels = scope.LabelsOf(Labels.ZookeeperComponent);
        return new ServerSet(
            scope, "server", scope.Name, labels, scope.Selector, scope.Spec.ServersName,
            [.. Enumerable.Range(0, scope.Spec.Servers).Select(scope.Spec.Pod)],
            PodParts.Template(args.Pod, labels, config.Annotations(password), spec))
        { Volumes = scope.Volumes, HasReplicas = scope.Spec.Servers > 1 };
    }

    private static VolumeArgs Words(string name, string map, bool isOptional) => new()
    {
        Name = name,
        ConfigMap = new ConfigMapVolumeSourceArgs { Name = map, Optional = isOptional },
    };

    private static ContainerArgs Container(ZookeeperScope scope)
    {
        var mounts = PodParts.Mounts();
        mounts.Add(new VolumeMountArgs { Name = "ensemble", MountPath = EnsembleFolder, ReadOnly = true });
        mounts.Add(new VolumeMountArgs { Name = "founded", MountPath = FoundedFolder, ReadOnly = true });
        if (scope.Args.Tls is not null)
            mounts.Add(Logins.Mount());
        foreach (var volume in scope.Volumes)
            mounts.Add(volume.Mount);
        var container = new ContainerArgs
        {
            Name = "zookeeper",
            Image = scope.Args.Image,
            ImagePullPolicy = scope.Args.ImagePullPolicy,
            Command =
            {
                "perl", $"{ContainerParts.Folder}/health.pl", "bash", $"{ContainerParts.Folder}/start.sh",
            },
            Ports =
            {
                ContainerParts.Port("client", ZookeeperDefaults.ClientPort),
                ContainerParts.Port("peer", ZookeeperDefaults.PeerPort),
                ContainerParts.Port("election", ZookeeperDefaults.ElectionPort),
            },
            Env =
            {
                ContainerParts.FromField("POD_NAME", "metadata.name"),
                new EnvVarArgs { Name = "DOMAIN", Value = scope.Domain },
                new EnvVarArgs { Name = "HEAP_MB", Value = ZookeeperConfig.HeapMebibytes(scope.Args) },
                ContainerParts.Password(scope.Spec.AuthSecretName, "SUPER_PASSWORD"),
            },
            Resources = ContainerParts.Resources(scope.Args.Resources),
            VolumeMounts = mounts,
            SecurityContext = ContainerParts.Restricted(),
            StartupProbe = ContainerParts.Probe("/live", 2, ZookeeperDefaults.StartupSeconds / 2),
            LivenessProbe = ContainerParts.Probe("/live", periodSeconds: 10, failureThreshold: 6),
            ReadinessProbe = ContainerParts.Probe("/ready", periodSeconds: 3, failureThreshold: 2),
        };
        if (scope.Ports.HasTls)
            container.Ports.Add(ContainerParts.Port("client-tls", ZookeeperDefaults.ClientPort + 1));
        if (scope.Spec.Metrics)
            container.Ports.Add(ContainerParts.Port("metrics", ZookeeperDefaults.MetricsPort));
        return container;
    }
}
