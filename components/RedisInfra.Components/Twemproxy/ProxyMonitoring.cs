using Pulumi;
using RedisInfra.Model.Pods;

namespace RedisInfra.Components;

/// <summary>The monitoring of shards, and of proxies by their agents. Shards with replicas have their own.</summary>
internal static class ProxyMonitoring
{
    public static void Declare(TwemproxyScope scope, MonitoringArgs args, Resource proxies)
    {
        var plain = scope.Layout.Rings.Where(ring => !ring.HasReplicas).ToList();
        var watched = plain.Count == 0 ? Proxies(scope) : Shards(scope, plain).And(Proxies(scope));
        MonitoringWatch.Declare(scope, scope.Args, args, watched, proxies);
    }

    private static MonitoringSpec Shards(TwemproxyScope scope, List<RingLayout> rings)
    {
        var pods = rings.SelectMany(ring => ring.Shards).Select(shard => shard.Pod).ToList();
        var isPersistent = rings.Any(ring => !ring.Spec.Persistence.IsNone);
        return MonitoringSpec.Servers(
            scope.Name, new Monitored(pods.Count, IsCluster: false, HasReplicas: false, isPersistent),
            RedisExporter.Route(scope, pods, scope.Domain));
    }

    private static MonitoringSpec Proxies(TwemproxyScope scope)
    {
        var labels = Labels.OfProxy(scope.Name);
        labels["app.kubernetes.io/component"] = MetricsSource.MetricsComponent;
        var source = new MetricsSource("proxy", labels, Labels.ProxySelector(scope.Name), PodLayout.ProbePort);
        var ejects = scope.Spec.Rings.Any(ring => ring.Ejection is not null);
        return new MonitoringSpec(
            "Redis", what => Labels.Create(scope.Name, what), [source],
            ns => TwemproxyAlerts.Create(scope.Name, ns, source.Series(scope.Name, ns), scope.Spec.Proxies, ejects),
            ns => TwemproxyPanels.Create(source.Series(scope.Name, ns)));
    }
}
