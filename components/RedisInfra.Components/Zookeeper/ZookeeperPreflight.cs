using Pulumi;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the ensemble's objects.</summary>
internal static class ZookeeperPreflight
{
    public static void Declare(ZookeeperScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        var preflight = new PreflightBuilder(scope, args.Image, args.Monitoring, options);
        preflight.AddStorage("", scope.Args.Storage);
        preflight.AddStorage("Log", scope.LogStorage, ImmutableKeys.LogStorage);
        preflight.Nfs.AddStorage("", scope.Args.Storage, scope.Pods, args.EffectiveResources);
        var logFolders = scope.Pods.Select(pod => pod + ZookeeperScope.LogFolderSuffix);
        preflight.Nfs.AddStorage(
            "Log", scope.LogStorage, logFolders, args.EffectiveResources, key: ImmutableKeys.LogStorage);
        // The domain can't change, because servers know each other by their DNS names.
        preflight.Needs.Immutable.Add(ImmutableKeys.ClusterDomain, args.ClusterDomain);

        preflight.AddService("Service", args.Service, scope.Name);
        foreach (var (ordinal, port) in scope.Args.ServerNodePorts.Index())
            preflight.AddNodePort($"ServerNodePorts[{ordinal}]", port, scope.Pods[ordinal]);
        preflight.AddGroup(new(GroupKind.Ensemble, scope.Name, Shards: 1, scope.Args.Servers));
        preflight.AddStatefulSet(scope.Name, scope.Args.Servers);
        preflight.AddPlacement("servers", scope.Args.Servers, scope.Placement);
        preflight.AddMembers(scope.Args.Servers, scope.Placement);

        preflight.AddCertificate(args.Tls, scope.Name, $"{scope.Pods[0]}.{scope.NodesName}");
        preflight.Declare();
    }
}
