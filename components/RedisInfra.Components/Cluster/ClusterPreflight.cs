using Pulumi;
using RedisInfra.Model.Placement;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of a Redis Cluster's objects.</summary>
internal static class ClusterPreflight
{
    public static void Declare(ClusterScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        var layout = scope.Layout;
        var preflight = new PreflightBuilder(scope, args.Image, args.Monitoring, options);
        preflight.AddService("Service", args.Service, scope.Name);
        if (args.External is { } external)
            preflight.AddService("External", external.ServiceWith(families: null), scope.ObjectName("external"));
        AddExternalNodePorts(preflight, scope);
        preflight.AddStorage(args, layout.Members.Select(member => member.Pod));

        foreach (var workload in layout.Workloads)
            preflight.AddStatefulSet(workload.Name, workload.Replicas);
        // All StatefulSets have the same size.
        var first = layout.Workloads[0];
        preflight.AddPlacement("members", first.Replicas, scope.PlacementOf(first.Shard));
        if (first.Shard is not null)
            preflight.AddMembers(first.Replicas, scope.PlacementOf(first.Shard));
        preflight.AddGroup(new(GroupKind.RedisCluster, Workload: null, scope.Args.Shards, scope.Args.MembersPerShard));
        preflight.SpreadsMasters = args.Placement.SpreadMasters;

        preflight.AddCertificate(args.Tls, scope.Name, $"{layout.Members[0].Pod}.{scope.NodesName}");
        preflight.Declare();
    }

    private static void AddExternalNodePorts(PreflightBuilder preflight, ClusterScope scope)
    {
        if (scope.Args.External?.FirstNodePort is not { } firstPort)
            return;

        var ports = ServerPorts.With(scope.Args.Tls);
        foreach (var member in scope.Layout.Members)
        {
            var plainPort = ClusterExternal.NodePortOf(scope.Args, firstPort, member);
            preflight.AddNodePort("External.FirstNodePort", ports.ClientPort(plainPort), member.Pod);
        }
    }
}
