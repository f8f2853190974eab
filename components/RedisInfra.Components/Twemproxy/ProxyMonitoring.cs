using System.Collections.Immutable;
using System.Globalization;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>The monitoring of proxies and shards. Shards with replicas have their own.</summary>
internal static class ProxyMonitoring
{
    /// <summary>The role of the proxies' exporter. It runs in their image, and has no password.</summary>
    public const string Role = "proxy-exporter";

    public static IReadOnlyDictionary<string, string> Scripts { get; } =
        PodScripts.Of("Pods/scripts/http.pl", "Twemproxy/scripts/exporter");

    public static void Declare(TwemproxyScope scope, MonitoringArgs args, Resource proxies)
    {
        new Exporter(
            Role, scope.Args.Proxy.Image!,
            [Number("PROXY_STATS_PORT", scope.Spec.StatsPort), Number("METRICS_PORT", MonitoringDefaults.Port)],
            Output.Create(Scripts.ToImmutableDictionary()))
        { Command = ["perl", $"{ContainerParts.Folder}/exporter.pl"] }.Declare(scope, scope.Args);
        var plain = scope.Layout.Rings.Where(ring => !ring.HasReplicas).ToList();
        var watched = plain.Count == 0 ? Proxies(scope) : Shards(scope, plain).And(Proxies(scope));
        MonitoringWatch.Declare(scope, scope.Args, args, watched, proxies);
    }

    private static Watched Shards(TwemproxyScope scope, List<RingLayout> rings)
    {
        var pods = rings.SelectMany(ring => ring.Shards).Select(shard => shard.Pod).ToList();
        var isPersistent = rings.Any(ring => !ring.Spec.Persistence.IsNone);
        return Watched.Servers(
            scope.Name, new Monitored(pods.Count, IsCluster: false, HasReplicas: false, isPersistent),
            RedisExporter.Route(scope, pods, scope.Domain));
    }

    private static Watched Proxies(TwemproxyScope scope)
    {
        var labels = Labels.OfProxy(scope.Name);
        labels["app.kubernetes.io/component"] = MetricsSource.MetricsComponent;
        var source = new MetricsSource("proxy", labels, Labels.ProxySelector(scope.Name), MonitoringDefaults.Port)
        {
            Route = new ExporterRoute(
                Role, "__meta_kubernetes_pod_ip", "__metrics_path__",
                Output.Create($"{ExporterRoute.Path}/{ExporterRoute.Pod}")),
        };
        var ejects = scope.Spec.Rings.Any(ring => ring.Ejection is not null);
        return new Watched(
            "Redis", what => Labels.Of(scope.Name, what), [source],
            ns => TwemproxyAlerts.Of(scope.Name, ns, source.Series(scope.Name, ns), scope.Spec.Proxies, ejects),
            ns => TwemproxyPanels.Of(source.Series(scope.Name, ns)));
    }

    private static (string, string) Number(string name, int value) =>
        (name, value.ToString(CultureInfo.InvariantCulture));
}
