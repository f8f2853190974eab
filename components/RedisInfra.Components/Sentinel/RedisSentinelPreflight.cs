using Pulumi;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Preflight;

namespace RedisInfra.Components;

/// <summary>Declares the preflight with the requirements of a Sentinel set's objects.</summary>
internal static class RedisSentinelPreflight
{
    public static void Declare(RedisSentinelScope scope, ComponentResourceOptions? options)
    {
        var args = scope.Args;
        // The preflight of a pool covers its shards, and the pool's drain comes after that preflight.
        if (args.Pool is { } pool)
        {
            scope.LaterChildrenWaitFor(pool.Drain);
            scope.RequirableKeys = pool.RequirableKeys;
            return;
        }

        var layout = scope.Layout;
        var preflight = new PreflightBuilder(scope, options);
        preflight.Needs.Service = scope.Spec.HasProxies ? layout.WriteName : layout.SentinelName;
        preflight.Needs.Immutable.Add(ImmutableKeys.MasterName, layout.MasterName);
        preflight.Needs.ClusterDomain = args.ClusterDomain;
        preflight.Needs.MonitoringNamespace = args.Monitoring?.Namespace;
        AddServers(preflight, scope);
        if (args.Proxy is { } proxy)
            AddProxies(preflight, scope, proxy);
        if (args.External is { FirstNodePort: { } firstPort })
        {
            var port = ServerPorts.With(args.Tls).ClientPort(firstPort);
            preflight.AddNodePort("External.FirstNodePort", port, layout.ExternalName);
        }

        preflight.AddCertificate(
            args.Tls, layout.SentinelName, $"{layout.MemberPods[0]}.{layout.NodesName}",
            $"{layout.SentinelPods[0]}.{layout.SentinelNodesName}");
        if (args.Storage is DataStorage.Nfs)
            preflight.AddNfsVolumes();
        BackupRules.AddNeeds(preflight, args.Backups);
        RestoreRules.AddNeeds(preflight, "", args.Restore);
        preflight.Declare();
    }

    private static void AddServers(PreflightBuilder preflight, RedisSentinelScope scope)
    {
        var members = Labels.Selector(scope.Name);
        var sentinels = Labels.SentinelSelector(scope.Name);
        preflight.AddSelectors(members, sentinels);
        preflight.AddImage("Image", scope.Args.Image);
        preflight.AddService("SentinelService", scope.Args.SentinelService, scope.Layout.SentinelName);
        preflight.AddStorage("", scope.Spec.Storage);
        preflight.Nfs.AddStorage("", scope.Spec.Storage, scope.Layout.MemberPods, scope.Args.EffectiveResources);
        preflight.AddGroup(scope.Spec.ToGroup());
        preflight.AddStatefulSet(scope.Layout.WorkloadName, scope.Spec.Members);
        preflight.AddStatefulSet(scope.Layout.SentinelName, scope.Spec.Sentinels);
        preflight.AddPlacement("members", scope.Spec.Members, scope.PlacementOf(members));
        preflight.AddPlacement("Sentinels", scope.Spec.Sentinels, scope.PlacementOf(sentinels));
        preflight.AddMembers(scope.Spec.Members, scope.PlacementOf(members));
        preflight.AddSentinels(scope.Spec.Sentinels, scope.PlacementOf(sentinels));
    }

    private static void AddProxies(PreflightBuilder preflight, RedisSentinelScope scope, RedisSentinelProxyArgs proxy)
    {
        var proxies = Labels.HaProxySelector(scope.Name);
        preflight.AddSelectors(proxies);
        preflight.AddGroup(new(GroupKind.Proxies, scope.Layout.ProxyName, Shards: 1, scope.Spec.Proxies));
        preflight.AddImage("Proxy.Image", proxy.Image);
        preflight.AddService("Proxy.WriteService", proxy.WriteService, scope.Layout.WriteName);
        preflight.AddService("Proxy.ReadService", proxy.ReadService, scope.Layout.ReadName);
        preflight.AddPlacement("proxies", scope.Spec.Proxies, scope.PlacementOf(proxies));
    }
}
