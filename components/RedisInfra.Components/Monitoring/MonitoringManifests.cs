using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.Components;

/// <summary>Creates the objects for the Prometheus operator, as JSON.</summary>
internal static class MonitoringManifests
{
    private const string ApiVersion = "monitoring.coreos.com/v1";

    /// <param name="owner">The component and the namespace of the object.</param>
    /// <param name="source">The pods with the metrics.</param>
    /// <param name="interval">The interval at which Prometheus reads them.</param>
    /// <param name="target">
    /// The address that the exporter is asked to scrape; empty if the source has no exporter.
    /// </param>
    public static JsonObject ServiceMonitor(
        MonitoringOwner owner, MetricsSource source, TimeSpan interval, string target)
    {
        var endpoint = Endpoint(MonitoringDefaults.PortName, interval);
        if (source.Route is not null)
        {
            // Prometheus discovers the pods, so each series has the labels of its pod, but it scrapes the exporter.
            var exporter = $"{owner.Name}-{Exporter.Role}.{owner.Namespace}.svc:{source.Port}";
            endpoint["path"] = ExporterRoute.Path;
            endpoint["relabelings"] = new JsonArray(
                Relabeling(ExporterRoute.PodName, "__param_target", target),
                Relabeling(ExporterRoute.PodName, "instance", ExporterRoute.PodNamePlaceholder),
                Relabeling(ExporterRoute.PodName, "__address__", exporter));
        }

        var endpoints = new JsonArray(endpoint);
        if (source.HasAgentMetrics)
        {
            var agents = Endpoint(MonitoringDefaults.AgentPortName, interval);
            agents["relabelings"] = new JsonArray(
                Relabeling(ExporterRoute.PodName, "job", MetricsSource.AgentJobOf(owner.Name)));
            endpoints.Add(agents);
        }

        var spec = new JsonObject
        {
            ["namespaceSelector"] = new JsonObject { ["matchNames"] = new JsonArray(owner.Namespace) },
            ["selector"] = new JsonObject { ["matchLabels"] = MonitoringJson.Texts(source.ServiceSelector()) },
            ["endpoints"] = endpoints,
        };
        return Object("ServiceMonitor", source.NameOf(owner.Name), owner, spec);
    }

    /// <param name="owner">The component and the namespace of the object.</param>
    /// <param name="rules">The alerts.</param>
    public static JsonObject PrometheusRule(MonitoringOwner owner, IEnumerable<AlertRule> rules)
    {
        var group = new JsonObject
        {
            ["name"] = $"redisinfra.{owner.Namespace}.{owner.Name}",
            ["rules"] = new JsonArray([.. rules.Select(Rule)]),
        };
        return Object("PrometheusRule", owner.Name, owner, new JsonObject { ["groups"] = new JsonArray(group) });
    }

    /// <summary>
    /// The name of an object in <paramref name="objectNamespace"/>. If this isn't the component's namespace, the name
    /// begins with the component's namespace, because objects of other namespaces may be there too.
    /// </summary>
    public static string NameIn(string objectNamespace, string componentNamespace, string name) =>
        objectNamespace == componentNamespace ? name : $"{componentNamespace}-{name}";

    private static JsonObject Endpoint(string port, TimeSpan interval) => new()
    {
        ["port"] = port,
        ["interval"] = string.Create(CultureInfo.InvariantCulture, $"{(int)interval.TotalSeconds}s"),
    };

    private static JsonObject Relabeling(string from, string to, string value) => new()
    {
        ["action"] = "replace",
        ["sourceLabels"] = new JsonArray(from),
        ["targetLabel"] = to,
        ["replacement"] = value,
    };

    private static JsonNode Rule(AlertRule rule) => new JsonObject
    {
        ["alert"] = rule.Name,
        ["expr"] = rule.Expression,
        ["for"] = rule.For,
        ["labels"] = new JsonObject { ["severity"] = rule.Severity },
        ["annotations"] = new JsonObject { ["summary"] = rule.Summary, ["description"] = rule.Description },
    };

    private static JsonObject Object(string kind, string name, MonitoringOwner owner, JsonObject spec)
    {
        // Our labels override the caller's labels, because the objects of a component are found by them.
        var labels = new Dictionary<string, string>(owner.Labels, StringComparer.Ordinal);
        foreach (var (key, value) in owner.OwnLabels)
            labels[key] = value;
        return new JsonObject
        {
            ["apiVersion"] = ApiVersion,
            ["kind"] = kind,
            ["metadata"] = new JsonObject
            {
                ["name"] = NameIn(owner.ObjectNamespace, owner.Namespace, name),
                ["namespace"] = owner.ObjectNamespace,
                ["labels"] = MonitoringJson.Texts(labels),
            },
            ["spec"] = spec,
        };
    }
}

/// <summary>The component that objects of the Prometheus operator belong to, and their metadata.</summary>
/// <param name="Name">The name of the component.</param>
/// <param name="Namespace">The namespace of the component.</param>
/// <param name="ObjectNamespace">The namespace of the objects.</param>
/// <param name="Labels">The labels that the caller declared.</param>
/// <param name="OwnLabels">The labels that the component adds.</param>
internal sealed record MonitoringOwner(
    string Name, string Namespace, string ObjectNamespace, IReadOnlyDictionary<string, string> Labels,
    IReadOnlyDictionary<string, string> OwnLabels);
