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
            scope.RequirableKeys = pool.Scope.RequirableKeys;
            return;
        }

        var preflight = new PreflightBuilder(scope, args.Image, args.Monitoring, options);
        preflight.Needs.Service = scope.Args.Proxy is not null ? scope.Name : scope.SentinelName;
        preflight.Needs.Immutable.Add(ImmutableKeys.MasterName, scope.MasterName);
        AddServers(preflight, scope);
        if (args.Proxy is { } proxy)
            AddProxies(preflight, scope, proxy);
        if (args.External is { } external)
            preflight.AddService("External", external.ServiceWith(families: null), scope.ExternalName);
        if (args.External is { FirstNodePort: { } firstPort })
        {
            var port = ServerPorts.With(args.Tls).ClientPort(firstPort);
            preflight.AddNodePort("External.FirstNodePort", port, scope.ExternalName);
        }

        preflight.AddCertificate(
            args.Tls, scope.SentinelName, $"{scope.MemberPods[0]}.{scope.NodesName}",
            $"{scope.SentinelPods[0]}.{scope.SentinelNodesName}");
        preflight.Declare();
    }

    /// <summary>Adds the members and the Sentinels of a set, which may be the shard of a pool.</summary>
    public static void AddWorkloads(PreflightBuilder preflight, string name, RedisSentinelArgs args)
    {
        var sentinels = RedisSentinelScope.SentinelWorkload(name);
        preflight.AddStatefulSet(name, args.Members);
        preflight.AddStatefulSet(sentinels, args.Sentinels);
        preflight.AddGroup(new(GroupKind.SentinelSet, name, Shards: 1, args.Members)
        {
            SentinelWorkload = sentinels,
            Sentinels = args.Sentinels,
            Quorum = args.EffectiveQuorum,
            MinReplicasToWrite = args.MinReplicasToWrite ?? 0,
        });
    }

    private static void AddServers(PreflightBuilder preflight, RedisSentinelScope scope)
    {
        var members = scope.Selector;
        var sentinels = scope.SentinelSelector;
        preflight.AddSelectors(sentinels);
        preflight.AddService("SentinelService", scope.Args.SentinelService, scope.SentinelName);
        preflight.AddStorage(scope.Args, scope.MemberPods);
        AddWorkloads(preflight, scope.Name, scope.Args);
        preflight.AddPlacement("members", scope.Args.Members, scope.PlacementOf(members));
        preflight.AddPlacement("Sentinels", scope.Args.Sentinels, scope.PlacementOf(sentinels));
        preflight.AddMembers(scope.Args.Members, scope.PlacementOf(members));
        preflight.AddSentinels(scope.Args.Sentinels, scope.PlacementOf(sentinels));
    }

    private static void AddProxies(PreflightBuilder preflight, RedisSentinelScope scope, RedisSentinelProxyArgs proxy)
    {
        var proxies = scope.ProxySelector;
        preflight.AddSelectors(proxies);
        preflight.AddGroup(new(GroupKind.Proxies, scope.ProxyName, Shards: 1, proxy.Replicas));
        preflight.AddImage("Proxy.Image", proxy.Image);
        preflight.AddService("Proxy.WriteService", proxy.WriteService, scope.Name);
        preflight.AddService("Proxy.ReadService", proxy.ReadService, scope.ReadName);
        preflight.AddPlacement("proxies", proxy.Replicas, scope.PlacementOf(proxies));
    }
}
