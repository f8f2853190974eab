using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the ensemble's objects.</summary>
internal static class ZookeeperPreflight
{
    public static Resource Create(ZookeeperScope scope, ComponentResourceOptions? options)
    {
        var (args, spec) = (scope.Args, scope.Spec);
        var needs = PreflightBuilder.Create(
            scope, ZookeeperValidation.Where(scope.Name), args, args.Service,
            options);
        PreflightBuilder.AddSelectors(needs, scope.Selector);
        needs.ClusterDomain = args.ClusterDomain;
        needs.Images.Add(PreflightBuilder.Image("Image", args.Image));
        PreflightBuilder.AddStorage(needs, "", args.Storage);
        PreflightBuilder.AddStorage(needs, "Log", args.LogStorage ?? args.Storage);
        // It can't change, because servers know each other by their DNS names.
        needs.Immutable.Add("ClusterDomain", args.ClusterDomain);
        foreach (var (ordinal, port) in spec.ServerNodePorts.Index())
            PreflightBuilder.AddNodePort(needs, $"ServerNodePorts[{ordinal}]", port, spec.Pod(ordinal));
        PreflightBuilder.AddSize(needs, scope.Name, spec.Servers);
        PreflightBuilder.AddPlaces(needs, "servers", spec.Servers, scope.Placement);
        PreflightBuilder.AddCertificate(
            needs, scope, args.Tls, args.ClusterDomain, spec.ServiceName, $"{spec.Pod(0)}.{spec.ServersName}");
        needs.Rules.Add(PreflightBuilder.Awaited("apps", "statefulsets"));
        needs.Rules.Add(PreflightBuilder.Made("policy", "poddisruptionbudgets"));
        if (spec.Storage is RedisStorage.Nfs || spec.LogStorage is RedisStorage.Nfs)
            PreflightBuilder.AddVolumes(needs);
        needs.MonitoringNamespace = scope.Args.Monitoring?.Namespace;
        return ClusterChecks.First(scope, needs, options);
    }
}
