using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Monitoring;

namespace RedisInfra.Components;

/// <summary>Declares redis_exporter, and the Services, alerts and dashboard for a component's metrics.</summary>
internal static class MonitoringWatch
{
    /// <summary>Declares them for Redis servers; nothing if monitoring isn't declared.</summary>
    public static void OfServers(
        RedisScope scope, ComponentArgs component, Monitored monitored, ExporterRoute route,
        params Resource[] dependsOn)
    {
        if (scope.Monitoring is { } args)
            Declare(scope, component, args, MonitoringSpec.Servers(scope.Name, monitored, route), dependsOn);
    }

    /// <param name="scope">The component's scope.</param>
    /// <param name="component">The component's arguments.</param>
    /// <param name="args">The declared monitoring.</param>
    /// <param name="watched">The metrics, alerts and panels.</param>
    /// <param name="dependsOn">The workloads, so that there are no alerts about servers that don't exist yet.</param>
    public static void Declare(
        ComponentScope scope, ComponentArgs component, MonitoringArgs args, MonitoringSpec watched,
        params Resource[] dependsOn)
    {
        new NetworkPolicies(scope, component).WarnOfClosedMetrics();
        if (scope is RedisScope servers)
            RedisExporter.Declare(servers, component, watched);
        if (scope is RedisScope { OfBackups: { } backups })
            watched = watched.And(backups);
        var services = watched.Sources.Select(source => Service(scope, source, dependsOn)).ToArray();
        if (args.Dashboard)
            AddDashboard(scope, args, watched);
        var place = Place(scope, args.Namespace);
        var targets = Output.All(watched.Sources.Select(source => source.Route?.Value ?? Output.Create("")));
        var objects = Output.Tuple(scope.Namespace, place, args.Labels.ToOutput(), args.Interval.ToOutput(), targets)
            .Apply(values => Manifests(
                new MonitoringOwner(
                    scope.Name, values.Item1, values.Item2, values.Item3, watched.LabelsOf("monitoring")),
                watched, args.Alerts, values.Item4, values.Item5));
        var spec = objects.Apply(manifests => new MonitoringObjectsSpec(scope.Name, manifests, args.Required));
        _ = new MonitoringObjects(
            scope.ChildName("monitoring"), new(spec) { Kubernetes = scope.Kubernetes },
            scope.Child([.. services, .. dependsOn]));
    }

    private static ImmutableArray<JsonObject> Manifests(
        MonitoringOwner owner, MonitoringSpec watched, bool hasAlerts, TimeSpan interval,
        ImmutableArray<string> targets)
    {
        var objects = watched.Sources
            .Zip(targets, (source, target) => MonitoringManifests.ServiceMonitor(owner, source, interval, target))
            .ToList();
        if (hasAlerts)
            objects.Add(MonitoringManifests.PrometheusRule(owner, watched.Alerts(owner.Namespace)));
        return [.. objects];
    }

    /// <summary>
    /// The headless Service by which Prometheus discovers the pods. It includes pods that aren't ready, so that metrics
    /// can show the reason.
    /// </summary>
    private static Service Service(ComponentScope scope, MetricsSource source, Resource[] dependsOn) => new(
        scope.ChildName(source.Role.Length == 0 ? "metrics" : $"{source.Role}-metrics"),
        ServiceBuilder.Names(
            scope.Meta(source.ServiceOf(scope.Name), source.Labels), source.Selector, policy: null,
            ServiceBuilder.Port(MonitoringDefaults.PortName, source.Port)),
        scope.Child(dependsOn));

    private static void AddDashboard(ComponentScope scope, MonitoringArgs args, MonitoringSpec watched)
    {
        var place = Place(scope, args.DashboardNamespace);
        var places = Output.Tuple(scope.Namespace, place);
        _ = new ConfigMap(
            scope.ChildName("dashboard"),
            new ConfigMapArgs
            {
                Metadata = ComponentScope.Meta(
                    places.Apply(pair => MonitoringManifests.NameIn(pair.Item2, pair.Item1, scope.Name) + "-dashboard"),
                    place, InputMap<string>.Merge(args.DashboardLabels, Inputs.Map(watched.LabelsOf("dashboard")))),
                // The file name is unique, because Grafana's sidecar puts the files of all ConfigMaps into one folder.
                Data = scope.Namespace.Apply(ns => new Dictionary<string, string>
                {
                    [$"{Dashboard.WordOf(watched)}-{ns}-{scope.Name}.json"] =
                        Dashboard.Render(scope.Name, ns, watched),
                }.ToImmutableDictionary()),
            },
            scope.Child());
    }

    private static Output<string> Place(ComponentScope scope, Input<string>? asked) => asked is null
        ? scope.Namespace
        : Output.Tuple(scope.Namespace, asked.ToOutput()).Apply(pair => pair.Item2);
}
