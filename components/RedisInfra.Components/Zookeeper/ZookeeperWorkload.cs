using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>Creates the StatefulSet of the servers.</summary>
internal static class ZookeeperWorkload
{
    public static ServerSet Create(ZookeeperScope scope, VersionedConfig config, Output<string>? password, ServerTls? tls)
    {
        var args = scope.Args;
        var founded = new SecretVolumeSourceArgs { SecretName = scope.Spec.FoundedName, Optional = true };
        var pod = new AgentPod(scope, args, args.Agent, args.Resources, ServerKind.Zookeeper)
        {
            Set = (scope.Spec.EnsembleName, scope.Domain),
            Folders = [(PodLayout.Founded, founded, PodLayout.FoundedFolder)],
        };
        var spec = pod.Spec(ZookeeperDefaults.GraceSeconds, scope.Placement, config, Container(scope), scope.Volumes);
        spec.Volumes.Add(Access(scope, tls));
        var labels = scope.LabelsOf(Labels.ZookeeperComponent);
        return new ServerSet(
            scope, "server", scope.Name, labels, scope.Selector, scope.Spec.ServersName,
            [.. Enumerable.Range(0, scope.Spec.Servers).Select(scope.Spec.Pod)],
            PodBuilder.Template(args.Pod, labels, config.Annotations(password), spec))
        { Volumes = scope.Volumes, HasReplicas = scope.Spec.Servers > 1 };
    }

    /// <summary>The password and the certificate, in one folder.</summary>
    private static VolumeArgs Access(ZookeeperScope scope, ServerTls? tls)
    {
        var password =
            PodCredentials.Source(Output.Create(scope.Spec.AuthSecretName), [(RedisAuth.Key, PodLayout.Credential)]);
        var files =
            new ProjectedVolumeSourceArgs { DefaultMode = PodCredentials.ReadableByGroup, Sources = { password } };
        string[] certificates = [ServerTls.Certificate, ServerTls.Key, ServerTls.CaFile];
        if (tls?.Secret is { } secret)
            files.Sources.Add(PodCredentials.Source(secret, certificates.Select(name => (name, name))));
        return new VolumeArgs { Name = PodLayout.Access, Projected = files };
    }

    private static ContainerArgs Container(ZookeeperScope scope)
    {
        var container = new ContainerArgs
        {
            Name = "zookeeper",
            Image = scope.Args.Image,
            ImagePullPolicy = scope.Args.ImagePullPolicy,
            Command = { "sh", $"{ContainerBuilder.Folder}/start.sh" },
            Ports =
            {
                ContainerBuilder.Port("client", ZookeeperDefaults.ClientPort),
                ContainerBuilder.Port("peer", ZookeeperDefaults.PeerPort),
                ContainerBuilder.Port("election", ZookeeperDefaults.ElectionPort),
            },
            Env =
            {
                ContainerBuilder.FromField("POD_NAME", "metadata.name"),
                new EnvVarArgs { Name = "HEAP_MB", Value = ZookeeperConfig.HeapMebibytes(scope.Args) },
            },
            Resources = ContainerBuilder.Resources(scope.Args.Resources),
            VolumeMounts = PodBuilder.Mounts([.. scope.Volumes.Select(volume => volume.Mount)]),
            SecurityContext = ContainerBuilder.Restricted(),
        };
        if (scope.Ports.HasTls)
            container.Ports.Add(ContainerBuilder.Port("client-tls", ZookeeperDefaults.ClientPort + 1));
        if (scope.Spec.Metrics)
            container.Ports.Add(ContainerBuilder.Port("metrics", ZookeeperDefaults.MetricsPort));
        return container;
    }
}
