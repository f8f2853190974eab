using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Monitoring;

namespace RedisInfra.Components;

/// <summary>Declares redis_exporter, and the Services and alerts for a component's metrics.</summary>
internal static class MonitoringResources
{
    /// <summary>The PVCs that a StatefulSet creates for the data of its pods; none for other storage.</summary>
    public static IReadOnlyList<string> DataPvcs(RedisStorage storage, IEnumerable<string> pods) =>
        storage is RedisStorage.Claims ? [.. pods.Select(pod => $"{VolumeBuilder.DataVolume}-{pod}")] : [];

    /// <param name="scope">The component's scope.</param>
    /// <param name="args">The declared monitoring; null to declare nothing.</param>
    /// <param name="watched">The metrics and alerts.</param>
    /// <param name="dependsOn">The workloads, so that there are no alerts about servers that don't exist yet.</param>
    public static void Declare(
        ComponentScope scope, RedisMonitoringArgs? args, MonitoringSpec watched, params Resource[] dependsOn)
    {
        if (args is null)
            return;

        new NetworkPolicies(scope).WarnOfClosedMetrics();
        scope.Inventory.HasClosedMetrics |= ClientRules.AreMetricsClosed(scope.Args);
        if (scope is RedisScope redisScope)
        {
            Exporter.Declare(redisScope, watched);
            if (redisScope.BackupMonitoring is { } backups)
                watched = watched.And(backups);
            if (scope.Args is RedisTopologyArgs { Tls.Issuer: not null })
                watched = watched.WithCertificate(ServerTls.IssuedName(scope));
        }

        var services = watched.Sources.Select(source => Service(scope, source, dependsOn)).ToArray();
        var spec = Manifests(scope, args, watched)
            .Apply(manifests => new MonitoringObjectsSpec(scope.Name, manifests, args.Required));
        _ = new MonitoringObjects(
            scope.ChildName("monitoring"), new(spec) { Kubernetes = scope.Kubernetes },
            scope.Child([.. services, .. dependsOn]));
    }

    /// <summary>A ServiceMonitor for each source of metrics, and the PrometheusRule.</summary>
    private static Output<ImmutableArray<JsonObject>> Manifests(
        ComponentScope scope, RedisMonitoringArgs args, MonitoringSpec watched)
    {
        var objectNamespace = args.Namespace?.ToOutput() ?? scope.Namespace;
        var owner = Output.Tuple(scope.Namespace, objectNamespace, args.Labels.ToOutput())
            .Apply(values => new MonitoringOwner(
                scope.Name, scope.DeploymentName, Namespace: values.Item1, ObjectNamespace: values.Item2,
                Labels: values.Item3, scope.LabelsOf("monitoring")));
        var targets = Output.All(watched.Sources.Select(source => source.Route?.Value ?? Output.Create("")));
        var monitors = Output.Tuple(owner, targets).Apply(values => watched.Sources.Zip(
            values.Item2,
            (source, target) => MonitoringManifests.ServiceMonitor(values.Item1, source, args.Interval, target))
            .ToImmutableArray());
        if (!args.Alerts || scope.Args.Stopped)
            return monitors;

        var rule = Output.Tuple(owner, args.DisabledAlerts.ToOutput(), args.AlertLabels.ToOutput())
            .Apply(values => PrometheusRule(values.Item1, watched, disabled: values.Item2, labels: values.Item3));
        return Output.Tuple(monitors, rule).Apply(values => values.Item1.Add(values.Item2));
    }

    private static JsonObject PrometheusRule(
        MonitoringOwner owner, MonitoringSpec watched, ImmutableArray<string> disabled,
        ImmutableDictionary<string, string> labels)
    {
        var rules = watched.Alerts(owner.Namespace)
            .Where(rule => !disabled.Contains(rule.Name))
            .Select(rule => rule with { Labels = rule.Labels.AddRange(labels) });
        return MonitoringManifests.PrometheusRule(owner, rules);
    }

    /// <summary>
    /// The headless Service by which Prometheus discovers the pods. It includes pods that aren't ready, so that metrics
    /// can show the reason.
    /// </summary>
    private static Service Service(ComponentScope scope, MetricsSource source, Resource[] dependsOn)
    {
        List<ServicePortArgs> ports = [ServiceBuilder.Port(MonitoringDefaults.PortName, source.Port)];
        if (source.HasAgentMetrics)
            ports.Add(ServiceBuilder.Port(MonitoringDefaults.AgentPortName, PodLayout.ProbePort));
        return new(
            scope.ChildName(source.Role.Length == 0 ? "metrics" : $"{source.Role}-metrics"),
            ServiceBuilder.Headless(
                scope.Meta(source.ServiceOf(scope.Name), source.ServiceLabels), source.Selector, policy: null, ports),
            scope.Child(dependsOn));
    }
}
