using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>The StatefulSet of the servers.</summary>
/// <param name="Set">The description of the StatefulSet.</param>
/// <param name="Rollout">The resource after which its pods are ready.</param>
internal sealed record ZookeeperWorkload(ServerSet Set, Rollout Rollout)
{
    /// <summary>Declares the StatefulSet, what its pods need, and its data check and rollout.</summary>
    public static ZookeeperWorkload Declare(ZookeeperScope scope, RedisAuth auth, ServerTls? tls, Drain drain)
    {
        var config = ZookeeperConfig.Create(scope);
        // ZooKeeper only reads the password when it starts. A generated password never changes.
        var passwordRevision = scope.GivenPassword is { } given ? RedisAuth.RevisionOf(scope, "auth", given) : null;
        var set = Describe(scope, config, passwordRevision, tls);
        var account = PodBuilder.Account(scope);
        var exports = scope.Volumes.SelectMany(
            volume => volume.Exports(scope, scope.LabelsOf("volume"), scope.Name, set.Pods));
        Resource[] neededByPods = [config.Files, auth.Secret, account, .. exports];

        var settings = ZookeeperConfig.CheckOf(scope.Args);
        var dataCheck = DataCheck.Create("data-check", [set], settings, [drain, .. neededByPods]);
        var serverNames = ZookeeperServices.Servers(scope);
        var ensembleSize = ZookeeperConfig.DeclareSizeSecret(scope, drain);
        var statefulSet = set.Declare(drain, [dataCheck, .. neededByPods, serverNames, ensembleSize]);
        var rollout = Rollout.Create(scope, "rollout", dataCheck, [set], [statefulSet], MovedPods.Servers);
        return new ZookeeperWorkload(set, rollout);
    }

    private static ServerSet Describe(
        ZookeeperScope scope, VersionedConfig config, Output<string>? passwordRevision, ServerTls? tls)
    {
        var args = scope.Args;
        var founded = new SecretVolumeSourceArgs { SecretName = scope.FoundedName, Optional = true };
        var pod = new AgentPod(scope, args.EffectiveResources, ServerKind.Zookeeper)
        {
            Set = (scope.EnsembleName, scope.Domain),
            Folders = [(PodLayout.Founded, founded, PodLayout.FoundedFolder)],
        };
        var placement = scope.Placement with { RequirableKeys = scope.RequirableKeys?.Members };
        var spec = pod.Spec(ZookeeperDefaults.GraceSeconds, placement, config, Container(scope), scope.Volumes);
        spec.Volumes.Add(Access(scope, tls));
        var labels = scope.LabelsOf(Labels.ZookeeperComponent);
        var template = PodBuilder.Template(args, labels, config.Annotations(passwordRevision), spec);
        return new ServerSet(scope, "server", scope.Name, scope.Selector, scope.Pods, template)
        {
            BudgetRole = "budget",
            Volumes = scope.Volumes,
            HasReplicas = scope.Args.Servers > 1,
        };
    }

    /// <summary>The password and the certificate, in one folder.</summary>
    private static VolumeArgs Access(ZookeeperScope scope, ServerTls? tls)
    {
        var password =
            PodCredentials.Source(Output.Create(scope.ObjectName("auth")), [(RedisAuth.Key, PodLayout.Credential)]);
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
            ImagePullPolicy = $"{scope.Args.ImagePullPolicy}",
            Command = { "sh", $"{ContainerBuilder.Folder}/start.sh" },
            Ports =
            {
                ContainerBuilder.Port("client", ZookeeperServer.ClientPort),
                ContainerBuilder.Port("peer", ZookeeperServer.PeerPort),
                ContainerBuilder.Port("election", ZookeeperServer.ElectionPort),
            },
            Env =
            {
                ContainerBuilder.FromField("POD_NAME", "metadata.name"),
                new EnvVarArgs { Name = "HEAP_MB", Value = ZookeeperConfig.HeapMebibytes(scope.Args) },
            },
            Resources = ContainerBuilder.Resources(scope.Args.EffectiveResources),
            VolumeMounts = PodBuilder.Mounts([.. scope.Volumes.Select(volume => volume.Mount)]),
            SecurityContext = ContainerBuilder.Restricted(),
        };
        if (scope.Ports.HasTls)
            container.Ports.Add(ContainerBuilder.Port("client-tls", ZookeeperServer.ClientPort + 1));
        if (scope.HasMetrics)
            container.Ports.Add(ContainerBuilder.Port("metrics", ZookeeperDefaults.MetricsPort));
        return container;
    }
}
