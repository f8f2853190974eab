using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the ensemble's objects.</summary>
internal static class ZookeeperPreflight
{
    public static Resource Of(ZookeeperScope scope, ComponentResourceOptions? options)
    {
        var (args, spec) = (scope.Args, scope.Spec);
        var needs = PreflightParts.Of(
            scope, ZookeeperValidation.Where(scope.Name), args, args.Service,
            options);
        needs.ClusterDomain = args.ClusterDomain;
        needs.Images.Add(PreflightParts.Image("Image", args.Image));
        PreflightParts.AddStorage(needs, "", args.Storage);
        PreflightParts.AddStorage(needs, "Log", args.LogStorage ?? args.Storage);
        // It can't change, because servers know each other by their DNS names.
        needs.Lasting.Add("ClusterDomain", args.ClusterDomain);
        foreach (var (ordinal, port) in spec.ServerNodePorts.Index())
            PreflightParts.AddNodePort(needs, $"ServerNodePorts[{ordinal}]", port, spec.Pod(ordinal));
        PreflightParts.AddSize(needs, scope.Name, spec.Servers);
        PreflightParts.AddPlaces(needs, "servers", spec.Servers, scope.Placement);
        PreflightParts.AddCertificate(
            needs, scope, args.Tls, args.ClusterDomain, spec.ServiceName, $"{spec.Pod(0)}.{spec.ServersName}");
        needs.Rules.Add(PreflightParts.Awaited("apps", "statefulsets"));
        needs.Rules.Add(PreflightParts.Made("policy", "poddisruptionbudgets"));
        PreflightParts.AddAgent(needs, args.Agent);
        if (spec.Storage is RedisStorage.Nfs || spec.LogStorage is RedisStorage.Nfs)
            PreflightParts.AddVolumes(needs);
        needs.MonitoringNamespace = scope.Args.Monitoring?.Namespace;
        return ClusterChecks.First(scope, needs);
    }
}
