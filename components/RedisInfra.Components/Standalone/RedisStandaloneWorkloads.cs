using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Storage;
using KubernetesDeployment = Pulumi.Kubernetes.Apps.V1.Deployment;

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
        var args = scope.Args;
        var config = ServerConfig.Declare(scope, args);
        var account = PodBuilder.Account(scope);
        var data = new ServerVolume(args.Server.Storage, scope.LabelsOf("volume"))
        {
            SharedPvc = scope.PvcName,
            FixedFolder = scope.Folder,
        };
        Resource[] neededByPod = [config.Files, scope.Credentials.Secret, account, .. DeclareVolume(scope, data)];

        var template = Template(scope, config, data);
        var set = new ServerSet(scope, "server", scope.Name, scope.PodSelector, [scope.Folder], template)
        {
            Kind = $"{args.Workload}",
            Volumes = [data],
            Persists = args.Server.Storage is not RedisStorage.Ephemeral && !args.Server.Persistence.IsNone,
        };
        scope.Inventory.Costs.AddShards(count: 1, scope.Args);
        var dataCheck = DataCheck.Create("data-check", [set], ServerConfig.CheckOf(scope, scope.Args), neededByPod);
        var options = scope.ProtectedChild([dataCheck, .. neededByPod]);
        if (!scope.IsStatefulSet)
            return DeclareDeployment(scope, set, options);

        options.DependsOn.Add(ServiceBuilder.DeclareNodes(
            scope, set.Selector, args.Service.IpFamilyPolicy, scope.Credentials.Ports.ServicePorts()));
        var statefulSet = set.DeclareSingle(options);
        return Rollout.Create(scope, "rollout", dataCheck, [set], [statefulSet], moves: null);
    }

    private static KubernetesDeployment DeclareDeployment(
        RedisStandaloneScope scope, ServerSet set, CustomResourceOptions options)
    {
        var spec = Workloads.DeploymentSpec(set.Selector, replicas: 1, set.Template);
        // Two servers that use the same files would overwrite each other's data.
        spec.Strategy = new DeploymentStrategyArgs { Type = "Recreate" };
        options.ResourceTransformations.Add(TransformGuard.MarkServers(scope));
        var args = new DeploymentArgs { Metadata = set.Metadata(size: Output.Create(1)), Spec = spec };
        var deployment = new KubernetesDeployment(scope.ChildName("server"), args, options);
        TransformGuard.CheckOutputs(scope, deployment);
        return deployment;
    }

    private static IReadOnlyList<Resource> DeclareVolume(RedisStandaloneScope scope, ServerVolume data)
    {
        var labels = data.PvcLabels;
        if (data.Storage is not RedisStorage.Claims storage)
            return data.Exports(scope, labels, scope.Name, [scope.Folder]);

        var spec = VolumeBuilder.ToDeclaredPvc(scope.PvcName, storage)
            .Apply(pvc => new VolumesSpec(scope.Name, Pods: [], [pvc]) { Labels = labels, Redis = scope.Name });
        var args = new SpecArgs<VolumesSpec>(spec) { Kubernetes = VolumeBuilder.Access(scope, labels, storage) };
        return [new Volumes(scope.ChildName("volumes"), args, scope.ProtectedChild())];
    }

    private static PodTemplateSpecArgs Template(RedisStandaloneScope scope, VersionedConfig config, ServerVolume data)
    {
        var args = scope.Args;
        // Every pod of a Deployment is the same member. A second pod of a StatefulSet is another member, and owns no
        // folder.
        var ownership = scope.IsStatefulSet
            ? new FolderOwnership(scope.Name)
            : new FolderOwnership(scope.Name, scope.Folder);
        var pod = AgentPod.ForRedis(scope, args) with { Ownership = ownership };
        var placement = scope.PlacementOf(scope.PodSelector) with { TopologyKey = null };
        var server = ServerContainer.Create(args, pod.Resources, data);
        var spec = pod.Spec(args.GraceSeconds, placement, config, server, data);
        spec.Volumes.Add(scope.Credentials.VolumeForServer(SystemUser.Admin));
        return PodBuilder.Template(args, Labels.ForPods(scope.PodSelector), config.Annotations(), spec);
    }
}
