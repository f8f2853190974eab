using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Pods;
using RedisInfra.Redis.Info;

namespace RedisInfra.Components;

/// <summary>The StatefulSets of members and Sentinels.</summary>
internal static class SentinelWorkloads
{
    public static ServerSet Members(RedisSentinelScope scope, VersionedConfig config)
    {
        var (args, layout, data) = (scope.Args, scope.Layout, scope.Data);
        var (labels, selector) = (Labels.Create(scope.Name, Labels.NodeComponent), Labels.Selector(scope.Name));
        var spec = Pod(scope, args.Resources, ServerKind.Member, scope.Domain).Spec(
            SentinelDefaults.GraceSeconds, scope.PlacementOf(selector), config, args,
            (data.Storage, data.Mount, data.Folder));
        if (data.PodVolume is { } volume)
            spec.Volumes.Add(volume);
        spec.Volumes.Add(scope.Credentials.OfServers(SystemUser.Admin, SystemUser.Replica));
        return new ServerSet(
            scope, "member", layout.WorkloadName, labels, selector, layout.NodesName, layout.MemberPods,
            PodBuilder.Template(args.Pod, labels, config.Annotations(), spec))
        { Volumes = [data], Persists = !scope.Spec.Persistence.IsNone, HasReplicas = scope.Spec.Members > 1 };
    }

    public static ServerSet Sentinels(RedisSentinelScope scope, VersionedConfig config)
    {
        var (args, layout) = (scope.Args, scope.Layout);
        var (labels, selector) = (Labels.OfSentinel(scope.Name), Labels.SentinelSelector(scope.Name));
        var id = new EnvVarArgs
        {
            Name = PodLayout.SentinelId,
            Value = scope.Namespace.Apply(ns => Naming.Digest($"{ns}/{scope.Name}", 32)),
        };
        var sentinel = new ContainerArgs
        {
            Name = ServerContainers.Sentinel,
            Image = args.Image,
            ImagePullPolicy = args.ImagePullPolicy,
            Command = { "sh", $"{ContainerBuilder.Folder}/start.sh", args.Engine.Program() },
            Ports = { ContainerBuilder.Port("sentinel", SentinelDefaults.Port) },
            // By it, cli.sh knows that it is in the pod of a Sentinel.
            Env = { id },
            Resources = ContainerBuilder.Resources(args.SentinelResources),
            VolumeMounts = PodBuilder.Mounts(PodCredentials.Mount()),
            SecurityContext = ContainerBuilder.Restricted(),
        };
        var spec = Pod(scope, args.SentinelResources, ServerKind.Sentinel, scope.SentinelDomain, id).Spec(
            SentinelDefaults.SentinelGraceSeconds, scope.PlacementOf(selector), config, sentinel);
        spec.Volumes.Add(scope.Credentials.OfSentinels(SystemUser.Admin, SystemUser.Sentinel));
        return new ServerSet(
            scope, "sentinel", layout.SentinelName, labels, selector, layout.SentinelNodesName, layout.SentinelPods,
            PodBuilder.Template(args.Pod, labels, config.Annotations(), spec));
    }

    private static AgentPod Pod(
        RedisSentinelScope scope, RedisResourcesArgs resources, ServerKind kind, Output<string> domain,
        params EnvVarArgs[] env)
    {
        var name = new EnvVarArgs
        {
            Name = PodLayout.MasterName,
            Value = scope.Namespace.Apply(_ => scope.Layout.MasterName),
        };
        return new AgentPod(scope, scope.Args, scope.Args.Agent, resources, kind)
        {
            Set = (scope.Layout.SetName, domain),
            Env = [name, .. env],
        };
    }
}
