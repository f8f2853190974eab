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
            scope.Args.Members, IsCluster: false, HasReplicas: true, IsPersistent: !scope.Args.Persistence.IsNone);
        var route = Exporter.Route(scope, scope.MemberPods, scope.Domain);
        var pvcs = MonitoringWatch.DataPvcs(scope.Args.Storage, scope.MemberPods);
        return MonitoringSpec.Servers(scope.Name, monitored, route).WithVolumes(pvcs);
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
            ns => SentinelAlerts.Create(scope.Name, ns, source.Series(scope.Name, ns), needed),
            ns => SentinelPanels.Create(source.Series(scope.Name, ns)));
    }
}
