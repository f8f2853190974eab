using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the component's objects.</summary>
internal static class RedisSentinelPreflight
{
    public static Resource Create(RedisSentinelScope scope, ComponentResourceOptions? options)
    {
        var (args, spec) = (scope.Args, scope.Spec);
        var needs = PreflightBuilder.Create(
            scope, RedisSentinelValidation.Where(scope.Name), args, service: null, options);
        needs.Service = spec.HasProxies ? scope.Layout.WriteName : scope.Layout.SentinelName;
        needs.Immutable.Add(nameof(args.MasterName), spec.MasterName);
        PreflightBuilder.AddSelectors(needs, Labels.Selector(scope.Name), Labels.SentinelSelector(scope.Name));
        if (spec.HasProxies)
            PreflightBuilder.AddSelectors(needs, Labels.HaProxySelector(scope.Name));
        needs.ClusterDomain = args.ClusterDomain;
        needs.Images.Add(PreflightBuilder.Image("Image", args.Image));
        PreflightBuilder.AddNodePort(needs, "SentinelService", args.SentinelService, scope.Layout.SentinelName);
        if (args.Proxy is { } proxy)
        {
            needs.Images.Add(PreflightBuilder.Image("Proxy.Image", proxy.Image));
            PreflightBuilder.AddNodePort(needs, "Proxy.WriteService", proxy.WriteService, scope.Layout.WriteName);
            PreflightBuilder.AddNodePort(needs, "Proxy.ReadService", proxy.ReadService, scope.Layout.ReadName);
        }

        if (args.External is { FirstNodePort: { } first })
        {
            PreflightBuilder.AddNodePort(
                needs, "External.FirstNodePort", ServerPorts.With(args.Tls).ForService(first), scope.Layout.ExternalName);
        }

        PreflightBuilder.AddStorage(needs, "", spec.Storage);
        PreflightBuilder.AddSize(needs, scope.Layout.WorkloadName, spec.Members);
        PreflightBuilder.AddSize(needs, scope.Layout.SentinelName, spec.Sentinels);
        AddPlaces("members", spec.Members, Labels.Selector(scope.Name));
        AddPlaces("Sentinels", spec.Sentinels, Labels.SentinelSelector(scope.Name));
        if (spec.HasProxies)
            AddPlaces("proxies", spec.Proxies, Labels.HaProxySelector(scope.Name));
        needs.Rules.Add(spec.HasProxies
            ? PreflightBuilder.Awaited("apps", "deployments", "statefulsets")
            : PreflightBuilder.Awaited("apps", "statefulsets"));
        needs.Rules.Add(PreflightBuilder.Made("policy", "poddisruptionbudgets"));
        if (args.Monitoring is not null)
            needs.Rules.Add(PreflightBuilder.Made("apps", "deployments"));
        PreflightBuilder.AddCertificate(
            needs, scope, args.Tls, args.ClusterDomain, scope.Layout.SentinelName,
            $"{scope.Layout.MemberPods[0]}.{scope.Layout.NodesName}",
            $"{scope.Layout.SentinelPods[0]}.{scope.Layout.SentinelNodesName}");
        if (spec.Storage is RedisStorage.Nfs)
            PreflightBuilder.AddVolumes(needs);
        BackupRules.AddNeeds(needs, args.Backups);
        RestoreRules.AddNeeds(needs, "", args.Restore);
        needs.MonitoringNamespace = scope.Args.Monitoring?.Namespace;
        return ClusterChecks.First(scope, needs, options);

        void AddPlaces(string pods, int count, Dictionary<string, string> selector) =>
            PreflightBuilder.AddPlaces(needs, pods, count, scope.PlacementOf(selector));
    }
}
