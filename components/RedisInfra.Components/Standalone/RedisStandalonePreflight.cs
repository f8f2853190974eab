using Pulumi;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the server's objects.</summary>
internal static class RedisStandalonePreflight
{
    public static void Declare(RedisStandaloneScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        var preflight = new PreflightBuilder(scope, args.Image, args.Monitoring, options);
        // A single server has no peers to find by their full DNS names.
        preflight.Needs.ClusterDomain = null;
        preflight.AddService("Service", args.Service, scope.Name);
        preflight.AddStorage(args, [scope.Folder]);
        preflight.AddGroup(new(GroupKind.SingleServers, scope.Name, Shards: 1, Copies: 1));

        // The other kind of workload has another pod, and another folder on the volume.
        var workload = scope.IsStatefulSet ? Kinds.StatefulSet : Kinds.Deployment;
        preflight.Needs.Immutable.Add(ImmutableKeys.Workload, workload);
        if (scope.IsStatefulSet)
            preflight.AddStatefulSet(scope.Name, pods: 1);
        preflight.AddCertificate(args.Tls, scope.Name);
        preflight.Declare();
    }
}
