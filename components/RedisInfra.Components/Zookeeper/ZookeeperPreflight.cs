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
        var spec = scope.Spec;
        var preflight = new PreflightBuilder(scope, options);
        preflight.Needs.ClusterDomain = args.ClusterDomain;
        preflight.Needs.MonitoringNamespace = args.Monitoring?.Namespace;
        preflight.AddSelectors(scope.Selector);
        preflight.AddImage("Image", args.Image);
        preflight.AddStorage("", spec.Storage);
        preflight.AddStorage("Log", spec.LogStorage, ImmutableKeys.LogStorage);
        preflight.Nfs.AddStorage("", spec.Storage, spec.Pods, args.EffectiveResources);
        var logFolders = spec.Pods.Select(pod => pod + ZookeeperScope.LogFolderSuffix);
        preflight.Nfs.AddStorage(
            "Log", spec.LogStorage, logFolders, args.EffectiveResources, key: ImmutableKeys.LogStorage);
        // The domain can't change, because servers know each other by their DNS names.
        preflight.Needs.Immutable.Add(ImmutableKeys.ClusterDomain, args.ClusterDomain);

        preflight.AddService("Service", args.Service, scope.Name);
        foreach (var (ordinal, port) in spec.ServerNodePorts.Index())
            preflight.AddNodePort($"ServerNodePorts[{ordinal}]", port, spec.Pod(ordinal));
        preflight.AddGroup(new(GroupKind.Ensemble, scope.Name, Shards: 1, spec.Servers));
        preflight.AddStatefulSet(scope.Name, spec.Servers);
        preflight.AddPlacement("servers", spec.Servers, scope.Placement);
        preflight.AddMembers(spec.Servers, scope.Placement);

        preflight.AddCertificate(args.Tls, spec.ServiceName, $"{spec.Pod(0)}.{spec.ServersName}");
        if (spec.Storage is DataStorage.Nfs || spec.LogStorage is DataStorage.Nfs)
            preflight.AddNfsVolumes();
        preflight.Declare();
    }
}
