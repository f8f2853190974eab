namespace RedisInfra.Components;

/// <summary>The monitoring of members and Sentinels.</summary>
internal static class SentinelMonitoring
{
    /// <summary>Declares the monitoring; nothing if monitoring isn't declared.</summary>
    public static void Declare(RedisSentinelScope scope, Topology topology)
    {
        var members = MonitoringSpec.Members(scope, scope.Args, scope.MemberPods, masters: 1, isCluster: false);
        var watched = members.And(Sentinels(scope));
        if (scope.Args.Proxy is not null)
            watched = watched.WithAlert(ns => KubernetesAlerts.Proxies(ns, scope.ProxyName));
        MonitoringResources.Declare(scope, scope.Args.Monitoring, watched, topology);
    }

    private static MonitoringSpec Sentinels(RedisSentinelScope scope)
    {
        var source = new MetricsSource("sentinel", scope.SentinelSelector, MonitoringDefaults.Port)
        {
            Route = Exporter.Route(scope, scope.SentinelPods, scope.SentinelDomain, SentinelDefaults.Port),
        };
        // A failover needs a quorum that agrees on the failure, and a majority for the election.
        var needed = Math.Max(scope.Args.EffectiveQuorum, scope.Args.Majority);
        return new MonitoringSpec(
            [source],
            ns => SentinelAlerts.Create(scope.Name, ns, source.Series(scope.Name, ns), scope.Args.Sentinels, needed));
    }
}
