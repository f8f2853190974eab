using System.Globalization;
using System.Text.Json.Nodes;

namespace RedisInfra.Model.Takeover;

/// <summary>How a Service comes to lead to a deployment. It keeps its address and its ports.</summary>
public sealed class AliasPlan
{
    private readonly AliasRoutes _routes;
    private readonly JsonNode? _spec;
    private readonly bool _isFar;
    private readonly List<(ServicePort Old, AliasRoute Route, ServicePort New)> _ports = [];
    private readonly List<string> _changes = [];

    /// <param name="routes">The deployment.</param>
    /// <param name="place">The namespace and the name of the Service.</param>
    /// <param name="service">The Service; null if it doesn't exist.</param>
    /// <param name="isTls">Whether its clients use TLS; null if it already leads to this deployment.</param>
    public AliasPlan(AliasRoutes routes, (string Namespace, string Name) place, JsonObject? service, bool? isTls)
    {
        (_routes, _spec, _isFar) = (routes, service?["spec"], place.Namespace != routes.Namespace);
        var name = $"{place.Namespace}/{place.Name}";
        var ports = ServicePort.Read(service) is [_, ..] declared ? declared
            : (routes.Data ?? routes.Sentinels)!.Ports;
        foreach (var port in ports.OrderByDescending(port => port.Kind))
            Add(name, port, ports.Any(one => one.IsTls) ? port.IsTls : isTls);
        if (_isFar)
            _changes.Add($"{name} becomes a DNS alias, which clients may only see after 30 s");
        Refusal = service?["metadata"]?["ownerReferences"] is JsonArray and [{ } owner, ..]
                ? $"it belongs to the {owner["kind"]} {owner["name"]}, whose operator would set it back or delete it"
            : (string?)_spec?["clusterIP"] == "None" ? "it is headless"
            : _isFar && (string?)_spec?["type"] is "LoadBalancer" or "NodePort"
                ? "it would lose its address outside of the Kubernetes cluster in another namespace"
            : ports.GroupBy(port => (port.Kind, port.IsTls)).Any(same => same.DistinctBy(one => one.Target).Count() > 1)
                ? "its ports lead to several pools or servers"
            : _ports.Count == 0 ? "this deployment has nothing for its ports" : null;
    }

    /// <summary>Why a takeover can't switch it; null if it can.</summary>
    public string? Refusal { get; }

    /// <summary>What its clients must change, each as a clause.</summary>
    public IReadOnlyList<string> Changes => _changes;

    /// <summary>Whether the Service already is as planned.</summary>
    public bool IsDone => _spec is not null && (_isFar ? (string?)_spec["externalName"] == ExternalName
        : JsonNode.DeepEquals(_spec["selector"], Selector())
            && _ports.All(port => port.Old.Target == TargetOf(port.Route, port.New)));

    /// <summary>One Service for proxies and Sentinels selects both. Each port has a name that only one has.</summary>
    private bool IsMixed => _ports.DistinctBy(port => port.Route).Count() > 1;

    private string ExternalName => $"{_ports[0].Route.Service}.{_routes.Namespace}.svc.{_routes.Domain}";

    /// <summary>The spec of a new Service, or a merge patch for that of the existing one.</summary>
    public JsonObject Spec()
    {
        var spec = _isFar ? new JsonObject { ["type"] = "ExternalName", ["externalName"] = ExternalName }
            : new JsonObject { ["selector"] = Selector() };
        spec["ports"] = new JsonArray([.. _ports.Select(port => Port(port.Old, TargetOf(port.Route, port.New)))]);
        if (_spec is null)
            return spec;
        spec["publishNotReadyAddresses"] = null;
        if (_isFar)
            spec["selector"] = null;
        else if (_spec["externalName"] is not null)
            (spec["type"], spec["externalName"]) = ("ClusterIP", null);
        foreach (var label in _spec["selector"]?.AsObject() ?? [])
            spec["selector"]?.AsObject().TryAdd(label.Key, null);
        return spec;
    }

    private void Add(string service, ServicePort old, bool? isTls)
    {
        var route = old.Kind == PortKind.Sentinel ? _routes.Sentinels : _routes.Data;
        var port = route?.Ports.OrderByDescending(one => isTls is { } wanted ? one.IsTls == wanted
            : one.Target == old.Target || (!one.IsTls && route.PodPort == old.Target)).First();
        // Ports with TLS have no names in the pods, and a DNS alias has one target.
        if (route is null || _ports.Any(other => other.Route != route && (_isFar || other.New.IsTls || port!.IsTls)))
        {
            _changes.Add($"{service} loses its port {old.Number}");
            return;
        }

        _ports.Add((old, route, port!));
        if (isTls is { } has && has != port!.IsTls)
            _changes.Add($"they {(has ? "can't" : "must")} use TLS at {service}:{old.Number}");
        if (_isFar && old.Number != port!.Number)
            _changes.Add($"they must use the port {port.Number} of {service} instead of {old.Number}");
    }

    private string TargetOf(AliasRoute route, ServicePort port) => IsMixed ? route.PodPort : port.Target;

    private JsonObject Selector()
    {
        var labels = _ports.Select(port => port.Route.Selector.AsEnumerable()).Aggregate((a, b) => a.Intersect(b));
        var selector = new JsonObject(labels.Select(label => KeyValuePair.Create(label.Key, (JsonNode?)label.Value)));
        if (IsMixed)
            selector["app.kubernetes.io/managed-by"] = "redisinfra";
        return selector;
    }

    /// <summary>An existing port keeps all else, such as its node port.</summary>
    private JsonObject Port(ServicePort old, string target)
    {
        var port = _spec?["ports"]?.AsArray().FirstOrDefault(one => (int?)one?["port"] == old.Number)?.DeepClone()
            .AsObject() ?? new JsonObject { ["name"] = old.Name, ["port"] = old.Number, ["protocol"] = "TCP" };
        port["targetPort"] = int.TryParse(target, CultureInfo.InvariantCulture, out var number) ? number : target;
        return port;
    }
}
