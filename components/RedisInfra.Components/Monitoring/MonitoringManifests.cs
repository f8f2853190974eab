using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.Components;

/// <summary>Creates the objects for the Prometheus operator, as JSON.</summary>
internal static class MonitoringManifests
{
    /// <summary>The label with the deployment's name, which all of its metrics and alerts have.</summary>
    public const string DeploymentLabel = "redisinfra_deployment";

    /// <summary>Tells servers from Sentinels, many of whose metrics have the same names.</summary>
    private const string RoleLabel = "redisinfra_role";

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
        List<JsonObject> route = [];
        if (source.Route is not null)
        {
            // Prometheus discovers the pods, so each series has the labels of its pod, but it scrapes the exporter.
            var exporter = $"{owner.Name}-{Exporter.Role}.{owner.Namespace}.svc:{source.Port}";
            route.Add(Relabeling("__param_target", target));
            route.Add(Relabeling("instance", ExporterRoute.PodNamePlaceholder));
            route.Add(Relabeling("__address__", exporter));
        }

        var endpoint = Endpoint(MonitoringDefaults.PortName, route);
        if (source.Route is not null)
            endpoint["path"] = ExporterRoute.Path;

        var endpoints = new JsonArray(endpoint);
        if (source.HasAgentMetrics)
        {
            var job = Relabeling("job", MetricsSource.AgentJobOf(owner.Name));
            endpoints.Add(Endpoint(MonitoringDefaults.AgentPortName, [job]));
        }

        var spec = new JsonObject
        {
            ["namespaceSelector"] = new JsonObject { ["matchNames"] = new JsonArray(owner.Namespace) },
            ["selector"] = new JsonObject { ["matchLabels"] = MonitoringJson.Texts(source.ServiceSelector()) },
            ["endpoints"] = endpoints,
        };
        return Object("ServiceMonitor", source.NameOf(owner.Name), owner, spec);

        JsonObject Endpoint(string port, IEnumerable<JsonObject> relabelings) => new()
        {
            ["port"] = port,
            ["interval"] = string.Create(CultureInfo.InvariantCulture, $"{(int)interval.TotalSeconds}s"),
            ["relabelings"] = new JsonArray(
            [
                .. relabelings,
                Relabeling(DeploymentLabel, owner.Deployment),
                Relabeling(RoleLabel, source.Role.Length == 0 ? "server" : source.Role),
            ]),
        };
    }

    /// <param name="owner">The component and the namespace of the object.</param>
    /// <param name="rules">The alerts.</param>
    public static JsonObject PrometheusRule(MonitoringOwner owner, IEnumerable<AlertRule> rules)
    {
        var group = new JsonObject
        {
            ["name"] = $"redisinfra.{owner.Namespace}.{owner.Name}",
            ["rules"] = new JsonArray([.. rules.Select(rule => Rule(owner, rule))]),
        };
        return Object("PrometheusRule", owner.Name, owner, new JsonObject { ["groups"] = new JsonArray(group) });
    }

    /// <summary>
    /// The name of an object in <paramref name="objectNamespace"/>. If this isn't the component's namespace, the name
    /// begins with the component's namespace, because objects of other namespaces may be there too.
    /// </summary>
    private static string NameIn(string objectNamespace, string componentNamespace, string name) =>
        objectNamespace == componentNamespace ? name : $"{componentNamespace}-{name}";

    private static JsonObject Relabeling(string label, string value) => new()
    {
        ["action"] = "replace",
        ["sourceLabels"] = new JsonArray(ExporterRoute.PodName),
        ["targetLabel"] = label,
        ["replacement"] = value,
    };

    private static JsonNode Rule(MonitoringOwner owner, AlertRule rule)
    {
        // An expression that counts pods, or that finds no metrics, has lost the labels by which alerts are routed.
        var labels = rule.Labels.Add("severity", rule.Severity).Add("namespace", owner.Namespace)
            .Add(DeploymentLabel, owner.Deployment);

        // Receivers turn runbook_url into a link, so it must not be a path.
        var runbookKey = rule.Runbook.Contains("://", StringComparison.Ordinal) ? "runbook_url" : "runbook";
        return new JsonObject
        {
            ["alert"] = rule.Name,
            ["expr"] = rule.Expression,
            ["for"] = rule.For,
            ["labels"] = MonitoringJson.Texts(labels),
            ["annotations"] = new JsonObject
            {
                ["summary"] = rule.Summary,
                ["description"] = rule.Description,
                [runbookKey] = rule.Runbook,
            },
        };
    }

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
/// <param name="Deployment">The same name, or the pool's name if the component is one of its shards.</param>
/// <param name="Namespace">The namespace of the component.</param>
/// <param name="ObjectNamespace">The namespace of the objects.</param>
/// <param name="Labels">The labels that the caller declared.</param>
/// <param name="OwnLabels">The labels that the component adds.</param>
internal sealed record MonitoringOwner(
    string Name, string Deployment, string Namespace, string ObjectNamespace,
    IReadOnlyDictionary<string, string> Labels, IReadOnlyDictionary<string, string> OwnLabels);
