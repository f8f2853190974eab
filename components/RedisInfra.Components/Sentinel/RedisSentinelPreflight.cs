using Pulumi;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of the component's objects.</summary>
internal static class RedisSentinelPreflight
{
    public static Resource Of(RedisSentinelScope scope, ComponentResourceOptions? options)
    {
        var (args, spec) = (scope.Args, scope.Spec);
        var needs = PreflightParts.Of(
            scope, RedisSentinelValidation.Where(scope.Name), args, service: null, options);
        needs.Service = spec.HasProxies ? scope.Layout.WriteName : scope.Layout.SentinelName;
        needs.ClusterDomain = args.ClusterDomain;
        needs.Images.Add(PreflightParts.Image("Image", args.Image));
        PreflightParts.AddNodePort(needs, "SentinelService", args.SentinelService, scope.Layout.SentinelName);
        if (args.Proxy is { } proxy)
        {
            needs.Images.Add(PreflightParts.Image("Proxy.Image", proxy.Image));
            PreflightParts.AddNodePort(needs, "Proxy.WriteService", proxy.WriteService, scope.Layout.WriteName);
            PreflightParts.AddNodePort(needs, "Proxy.ReadService", proxy.ReadService, scope.Layout.ReadName);
        }

        if (args.External is { FirstNodePort: { } first })
        {
            PreflightParts.AddNodePort(
                needs, "External.FirstNodePort", ServerPorts.With(args.Tls).Of(first), scope.Layout.ExternalName);
        }

        PreflightParts.AddStorage(needs, "", spec.Storage);
        PreflightParts.AddSize(needs, scope.Layout.WorkloadName, spec.Members);
        PreflightParts.AddSize(needs, scope.Layout.SentinelName, spec.Sentinels);
        AddPlaces("members", spec.Members, Labels.Selector(scope.Name));
        AddPlaces("Sentinels", spec.Sentinels, Labels.SentinelSelector(scope.Name));
        if (spec.HasProxies)
            AddPlaces("proxies", spec.Proxies, Labels.HaProxySelector(scope.Name));
        needs.Rules.Add(spec.HasProxies
            ? PreflightParts.Awaited("apps", "deployments", "statefulsets")
            : PreflightParts.Awaited("apps", "statefulsets"));
        needs.Rules.Add(PreflightParts.Made("policy", "poddisruptionbudgets"));
        PreflightParts.AddAgent(needs, args.Agent);
        if (args.Monitoring is not null)
            needs.Rules.Add(PreflightParts.Made("apps", "deployments"));
        PreflightParts.AddCertificate(
            needs, scope, args.Tls, args.ClusterDomain, scope.Layout.SentinelName,
            $"{scope.Layout.MemberPods[0]}.{scope.Layout.NodesName}",
            $"{scope.Layout.SentinelPods[0]}.{scope.Layout.SentinelNodesName}");
        if (spec.Storage is RedisStorage.Nfs)
            PreflightParts.AddVolumes(needs);
        BackupRules.AddNeeds(needs, args.Backups);
        RestoreRules.AddNeeds(needs, "", args.Restore);
        needs.MonitoringNamespace = scope.Args.Monitoring?.Namespace;
        return ClusterChecks.First(scope, needs);

        void AddPlaces(string pods, int count, Dictionary<string, string> selector) =>
            PreflightParts.AddPlaces(needs, pods, count, scope.PlacementOf(selector));
    }
}
