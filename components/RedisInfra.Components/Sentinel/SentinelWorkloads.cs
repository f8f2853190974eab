using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>The StatefulSets of members and Sentinels.</summary>
internal static class SentinelWorkloads
{
    public static ServerSet Members(RedisSentinelScope scope, VersionedConfig config)
    {
        var (args, layout, server) = (scope.Args, scope.Layout, SentinelPods.Member(scope));
        var (labels, selector) = (Labels.Of(scope.Name, Labels.NodeComponent), Labels.Selector(scope.Name));
        var spec = PodParts.Spec(
            scope, args, SentinelDefaults.GraceSeconds, scope.PlacementOf(selector), config, [scope.Data],
            server);
        spec.Volumes.Add(scope.Logins.OfServers(OwnUser.Admin, OwnUser.Replica));
        return new ServerSet(
            scope, "member", layout.WorkloadName, labels, selector, layout.NodesName, layout.MemberPods,
            Template(scope, labels, config, spec))
        { Volumes = [scope.Data], Persists = !scope.Spec.Persistence.IsNone, HasReplicas = scope.Spec.Members > 1 };
    }

    public static ServerSet Sentinels(RedisSentinelScope scope, VersionedConfig config)
    {
        var (args, layout, server) = (scope.Args, scope.Layout, SentinelPods.Sentinel(scope));
        var (labels, selector) = (Labels.OfSentinel(scope.Name), Labels.SentinelSelector(scope.Name));
        var spec = PodParts.Spec(
            scope, args, SentinelDefaults.SentinelGraceSeconds, scope.PlacementOf(selector), config, volumes: [],
            server);
        spec.Volumes.Add(scope.Logins.OfSentinels(OwnUser.Admin, OwnUser.Sentinel));
        return new ServerSet(
            scope, "sentinel", layout.SentinelName, labels, selector, layout.SentinelNodesName, layout.SentinelPods,
            Template(scope, labels, config, spec));
    }

    private static PodTemplateSpecArgs Template(
        RedisSentinelScope scope, Dictionary<string, string> labels, VersionedConfig config, PodSpecArgs spec)
    {
        spec.Volumes.Add(SetVolume.Of(scope.Layout.SetName));
        return PodParts.Template(scope.Args.Pod, labels, config.Annotations(), spec);
    }
}
