namespace RedisInfra.Components;

/// <summary>The monitoring of members and Sentinels.</summary>
internal static class SentinelMonitoring
{
    /// <summary>Declares the monitoring; nothing if monitoring isn't declared.</summary>
    public static void Declare(RedisSentinelScope scope, Topology topology)
    {
        if (scope.Args.Monitoring is { } args)
            MonitoringWatch.Declare(scope, args, Members(scope).And(Sentinels(scope)), topology);
    }

    private static MonitoringSpec Members(RedisSentinelScope scope)
    {
        var monitored = new MonitoredServers(
            scope.Spec.Members, IsCluster: false, HasReplicas: true, IsPersistent: !scope.Spec.Persistence.IsNone);
        var route = RedisExporter.Route(scope, scope.Layout.MemberPods, scope.Domain);
        var pvcs = MonitoringWatch.DataPvcs(scope.Spec.Storage, scope.Layout.MemberPods);
        return MonitoringSpec.Servers(scope.Name, monitored, route).WithVolumes(pvcs);
    }

    private static MonitoringSpec Sentinels(RedisSentinelScope scope)
    {
        var labels = Labels.ForSentinels(scope.Name);
        labels["app.kubernetes.io/component"] = MetricsSource.MetricsComponent;
        var source = new MetricsSource("sentinel", labels, Labels.SentinelSelector(scope.Name), MonitoringDefaults.Port)
        {
            Route = RedisExporter.Route(scope, scope.Layout.SentinelPods, scope.SentinelDomain, SentinelDefaults.Port),
        };
        // A failover needs a quorum that agrees on the failure, and a majority for the election.
        var needed = Math.Max(scope.Spec.Quorum, RedisSentinelSpec.Majority(scope.Spec.Sentinels));
        return new MonitoringSpec(
            "Redis", what => Labels.Create(scope.Name, what), [source],
            ns => SentinelAlerts.Create(scope.Name, ns, source.Series(scope.Name, ns), needed),
            ns => SentinelPanels.Create(source.Series(scope.Name, ns)));
    }
}
