using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using KubernetesDeployment = Pulumi.Kubernetes.Apps.V1.Deployment;
using KubernetesService = Pulumi.Kubernetes.Core.V1.Service;

namespace RedisInfra.Components;

/// <summary>
/// Declares the workload. There is no PodDisruptionBudget, because with a single pod it would block every node drain.
/// </summary>
internal static class RedisStandaloneWorkloads
{
    /// <summary>Declares the workload, what its pod needs, and the data check before it.</summary>
    /// <returns>The resource after which the server is ready.</returns>
    public static Resource Declare(RedisStandaloneScope scope)
    {
        var spec = scope.Spec;
        var config = VersionedConfig.Create(
            scope, "config", scope.Name, Labels.Create(scope.Name, "config"), "redis.conf",
            ServerConfig.Render(scope.Namespace, scope.Args), ServerConfig.Scripts);
        var account = PodBuilder.Account(scope, Labels.Create(scope.Name, "account"));
        var volumes = RedisStandaloneVolumes.Create(scope);
        Resource[] neededByPod = [config.Files, scope.Credentials.Secret, account, .. volumes];

        var set = new ServerSet(
            scope, "server", scope.Name, spec.PodLabels, spec.Selector, spec.NodesName, [spec.Folder],
            Template(scope, config))
        {
            Kind = $"{spec.Workload}",
            Volumes = [new(spec.Storage, PvcLabels: []) { SharedPvc = spec.PvcName }],
            Persists = spec.Storage is not DataStorage.Ephemeral && !spec.Persistence.IsNone,
        };
        scope.Inventory.Costs.AddShards(count: 1, scope.Args);
        var dataCheck = DataCheck.Create("data-check", [set], ServerConfig.CheckOf(scope, scope.Args), neededByPod);
        var options = scope.ProtectedChild([dataCheck, .. neededByPod]);
        if (spec.Workload == RedisStandaloneWorkload.Deployment)
            return DeclareDeployment(scope, set, options);

        options.DependsOn.Add(HeadlessService(scope));
        var statefulSet = set.Declare(set.Spec(replicas: 1), options);
        return Rollout.Create(scope, "rollout", dataCheck, [set], [statefulSet], moves: null);
    }

    private static KubernetesDeployment DeclareDeployment(
        RedisStandaloneScope scope, ServerSet set, CustomResourceOptions options) => new(
        scope.ChildName("server"),
        new DeploymentArgs
        {
            Metadata = set.Metadata(),
            Spec = new DeploymentSpecArgs
            {
                Replicas = 1,
                RevisionHistoryLimit = 3,
                // Two servers that use the same files would overwrite each other's data.
                Strategy = new DeploymentStrategyArgs { Type = "Recreate" },
                Selector = new LabelSelectorArgs { MatchLabels = Inputs.Map(set.Selector) },
                Template = set.Template,
            },
        },
        options);

    /// <summary>The headless Service for the pod's DNS name.</summary>
    private static KubernetesService HeadlessService(RedisStandaloneScope scope) => new(
        scope.ChildName("nodes"),
        ServiceBuilder.Headless(
            scope.Meta(scope.Spec.NodesName, Labels.Create(scope.Name, "nodes")), scope.Spec.Selector,
            scope.Args.Service.IpFamilyPolicy, scope.Credentials.Ports.ServicePorts()),
        scope.Child());

    private static PodTemplateSpecArgs Template(RedisStandaloneScope scope, VersionedConfig config)
    {
        var args = scope.Args;
        // Every pod of a Deployment is the same member. A second pod of a StatefulSet is another member, and owns no
        // folder.
        var isDeployment = scope.Spec.Workload == RedisStandaloneWorkload.Deployment;
        var guard = isDeployment ? new FolderGuard(scope.Name, scope.Spec.Folder) : new FolderGuard(scope.Name);
        var pod = new AgentPod(scope, args.EffectiveResources)
        {
            Guard = guard,
            HasMemoryGuard = ServerConfig.IsGuarded(args),
        };
        var data = new DataMount(args.Storage, RedisStandaloneVolumes.Mount(scope), scope.Spec.Folder);
        var placement = new Placement(args.Pod, scope.Spec.Selector, args.Placement) { TopologyKey = null };
        var spec = pod.RedisSpec(args.GraceSeconds, placement, config, args, data);
        spec.Volumes.Add(scope.Credentials.VolumeForServer(SystemUser.Admin));
        spec.Volumes.Add(RedisStandaloneVolumes.PodVolume(scope));
        return PodBuilder.Template(args, scope.Spec.PodLabels, config.Annotations(), spec);
    }
}
