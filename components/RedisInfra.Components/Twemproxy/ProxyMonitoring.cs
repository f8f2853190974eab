using Pulumi;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>
/// Declares the monitoring of shards, and of the proxies, whose agents publish the metrics. Shards with replicas
/// declare their own monitoring.
/// </summary>
internal static class ProxyMonitoring
{
    /// <summary>Declares the monitoring; nothing if monitoring isn't declared.</summary>
    public static void Declare(TwemproxyScope scope, Resource proxies)
    {
        var ringsWithoutReplicas = scope.Rings.Where(ring => !ring.HasReplicas).ToList();
        var watched = Proxies(scope);
        if (ringsWithoutReplicas.Count > 0)
            watched = Shards(scope, ringsWithoutReplicas).And(watched);
        MonitoringResources.Declare(scope, scope.Args.Monitoring, watched, proxies);
    }

    private static MonitoringSpec Shards(TwemproxyScope scope, List<RingLayout> rings)
    {
        var pods = rings.SelectMany(ring => ring.Shards).Select(shard => shard.Pod).ToList();
        var isPersistent = rings.Any(ring => !ring.Args.Server.Persistence.IsNone);
        var pvcs = rings.SelectMany(
            ring => MonitoringResources.DataPvcs(ring.Args.Server.Storage, ring.Shards.Select(shard => shard.Pod)));
        return MonitoringSpec.Servers(
            scope.Name, new MonitoredServers(pods.Count, Masters: pods.Count, IsCluster: false, isPersistent),
            Exporter.Route(scope, pods, scope.Domain)).WithVolumes([.. pvcs]);
    }

    private static MonitoringSpec Proxies(TwemproxyScope scope)
    {
        var source = new MetricsSource("proxy", scope.ProxySelector, PodLayout.ProbePort);
        var ejects = scope.Pools.Any(pool => pool.Args.EjectAfterFailures is not null);
        return new MonitoringSpec(
            [source],
            ns => TwemproxyAlerts.Create(
                scope.Name, ns, source.Series(scope.Name, ns), scope.Args.Proxy.Replicas, ejects));
    }
}
