namespace RedisInfra.Components;

/// <summary>The monitoring of members and Sentinels.</summary>
internal static class SentinelMonitoring
{
    public static MonitoringSpec MonitoringSpec(RedisSentinelScope scope) => Components.MonitoringSpec.Servers(
        scope.Name,
        new Monitored(scope.Spec.Members, IsCluster: false, HasReplicas: true, !scope.Spec.Persistence.IsNone),
        RedisExporter.Route(scope, scope.Layout.MemberPods, scope.Domain)).And(Sentinels(scope));

    private static MonitoringSpec Sentinels(RedisSentinelScope scope)
    {
        var labels = Labels.OfSentinel(scope.Name);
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
