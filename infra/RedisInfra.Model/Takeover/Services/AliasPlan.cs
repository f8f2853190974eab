using System.Globalization;
using System.Text.Json.Nodes;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover.Services;

/// <summary>
/// Plans how a Service is changed or created so that it leads to a deployment. The Service keeps its address and its
/// ports.
/// </summary>
public sealed class AliasPlan
{
    private readonly AliasRoutes _routes;
    private readonly ServiceInfo? _service;
    private readonly bool _isFar;

    /// <summary>Whether all ports of clients are known to serve data, whatever their names and numbers are.</summary>
    private readonly bool _hasOnlyData;

    private readonly List<(ServicePort Old, AliasRoute Route, ServicePort New)> _ports = [];
    private readonly List<string> _changes = [];

    /// <param name="routes">The Services of the deployment to which the alias can lead.</param>
    /// <param name="serviceName">The namespace and the name of the Service.</param>
    /// <param name="service">The Service; null if it doesn't exist.</param>
    /// <param name="isTls">
    /// Whether the Service's clients use TLS; null if the Service already leads to this deployment.
    /// </param>
    /// <param name="poolPorts">The ports of the pools in the source's nutcracker.yml; null without such a file.</param>
    public AliasPlan(
        AliasRoutes routes, (string Namespace, string Name) serviceName, ServiceInfo? service, bool? isTls,
        IReadOnlyList<int>? poolPorts = null)
    {
        _routes = routes;
        _service = service;
        _isFar = serviceName.Namespace != routes.Namespace;
        var name = $"{serviceName.Namespace}/{serviceName.Name}";
        var dataPorts = FindDataPorts(isOurs: isTls is null, poolPorts);
        var ports = dataPorts ?? ServicePort.Read(service);
        _hasOnlyData = ports.Count == 0 ? routes.Data is not null : dataPorts is not null;
        if (ports.Count == 0)
            ports = (routes.Data ?? routes.Sentinels)!.Ports;

        var namesShowTls = ports.Any(port => port.IsTls);
        foreach (var port in ports.OrderByDescending(KindOf))
            Add(name, port, namesShowTls ? port.IsTls : isTls);
        if (_isFar)
            _changes.Add($"{name} becomes a DNS alias, which clients may only see after 30 s");
        Refusal = FindRefusal(ports);
        HasSentinelClients = ports.Any(port => KindOf(port) == PortKind.Sentinel);
    }

    /// <summary>Why a takeover can't switch the Service; null if it can.</summary>
    public string? Refusal { get; }

    /// <summary>Whether clients use the Service to reach Sentinels.</summary>
    public bool HasSentinelClients { get; }

    /// <summary>What the Service's clients must change, each as a clause.</summary>
    public IReadOnlyList<string> Changes => _changes;

    /// <summary>Whether the Service already is as planned.</summary>
    public bool IsDone
    {
        get
        {
            if (_service is null)
                return false;
            if (_isFar)
                return _service.ExternalName == ExternalName;
            return _service.Selector.ToHashSet().SetEquals(Selector())
                && _ports.All(port => port.Old.Target == TargetOf(port.Route, port.New));
        }
    }

    /// <summary>
    /// Whether the Service leads to both proxies and Sentinels. It then selects both kinds of pods, and each of its
    /// ports targets a port name that only one kind has.
    /// </summary>
    private bool IsMixed => _ports.DistinctBy(port => port.Route).Count() > 1;

    private string ExternalName => HostOf(_ports[0].Route);

    /// <summary>The spec of a new Service, or a merge patch for the spec of the existing Service.</summary>
    public JsonObject Spec()
    {
        var selector = new JsonObject();
        var spec = new JsonObject();
        if (_isFar)
        {
            spec["type"] = "ExternalName";
            spec["externalName"] = ExternalName;
        }
        else
        {
            foreach (var (key, value) in Selector())
                selector[key] = value;
            spec["selector"] = selector;
        }

        spec["ports"] = new JsonArray([.. _ports.Select(port => Port(port.Old, TargetOf(port.Route, port.New)))]);
        if (_service is null)
            return spec;

        // In a merge patch, null removes a field.
        spec["publishNotReadyAddresses"] = null;
        if (_isFar)
        {
            spec["selector"] = null;
            return spec;
        }

        if (_service.ExternalName is not null)
        {
            spec["type"] = "ClusterIP";
            spec["externalName"] = null;
        }

        foreach (var key in _service.Selector.Keys)
            selector.TryAdd(key, null);
        return spec;
    }

    private string HostOf(AliasRoute route) => $"{route.Service}.{_routes.Namespace}.svc.{_routes.Domain}";

    private PortKind KindOf(ServicePort port) => _hasOnlyData ? PortKind.Data : port.Kind;

    /// <summary>The ports of clients, if the Service is known to lead to no Sentinel; otherwise null.</summary>
    private IReadOnlyList<ServicePort>? FindDataPorts(bool isOurs, IReadOnlyList<int>? poolPorts)
    {
        if (_service is null)
            return null;
        if (_routes.Data is { } data)
        {
            // A switched Service keeps its old numbers, so only its destination shows what its clients expect.
            var selectsData = !_isFar && _service.Selector.ToHashSet().SetEquals(data.Selector);
            var leadsToData = selectsData || _service.ExternalName == HostOf(data);
            if (leadsToData || (isOurs && _routes.Sentinels is null))
                return ServicePort.OfProxies(_service, [.. data.Ports.Select(port => port.Target)]);
        }

        if (_service.IsOfOurTwemproxy)
            return _service.Ports;
        return poolPorts is null ? null : ServicePort.OfProxies(_service, [.. poolPorts.Select(port => $"{port}")]);
    }

    private string? FindRefusal(IReadOnlyList<ServicePort> ports)
    {
        if (_service?.Owner is { } owner)
            return $"it belongs to the {owner.Kind} {owner.Name}, whose operator would revert it or delete it";
        if (_service is { IsHeadless: true })
            return "it is headless";
        if (_isFar && _service is { IsExposed: true })
            return "it would lose its address outside of the Kubernetes cluster in another namespace";

        var similarPorts = ports.GroupBy(port => (KindOf(port), port.IsTls));
        if (similarPorts.Any(group => group.DistinctBy(port => port.Target).Count() > 1))
            return "its ports lead to several pools or servers";
        return _ports.Count == 0 ? "this deployment has nothing for its ports" : null;
    }

    private void Add(string service, ServicePort old, bool? isTls)
    {
        var route = KindOf(old) == PortKind.Sentinel ? _routes.Sentinels : _routes.Data;
        var port = route is null ? null : ChoosePort(route, old, isTls);
        if (route is null || port is null || !CanAdd(route, port))
        {
            _changes.Add($"{service} loses its port {old.Number}");
            return;
        }

        _ports.Add((old, route, port));
        if (isTls is { } usesTls && usesTls != port.IsTls)
            _changes.Add($"they {(usesTls ? "can't" : "must")} use TLS at {service}:{old.Number}");
        if (_isFar && old.Number != port.Number)
            _changes.Add($"they must use the port {port.Number} of {service} instead of {old.Number}");
    }

    /// <summary>
    /// The port of the route that suits the clients. Otherwise the port with the same name, because the port of a pool
    /// may have changed, or else the first port.
    /// </summary>
    private static ServicePort ChoosePort(AliasRoute route, ServicePort old, bool? isTls)
    {
        return route.Ports.FirstOrDefault(Suits)
            ?? route.Ports.FirstOrDefault(port => port.Name == old.Name)
            ?? route.Ports[0];

        bool Suits(ServicePort port)
        {
            if (isTls is not null)
                return port.IsTls == isTls;
            return port.Target == old.Target || (!port.IsTls && route.PodPort == old.Target);
        }
    }

    // Whether a port can be added beside ports of another route. An ExternalName Service leads to only one DNS name.
    // Two routes need named target ports, and TLS ports have no names in the pods.
    private bool CanAdd(AliasRoute route, ServicePort port) => _ports.Where(other => other.Route != route)
        .All(other => !_isFar && !other.New.IsTls && !port.IsTls);

    private string TargetOf(AliasRoute route, ServicePort port) => IsMixed ? route.PodPort : port.Target;

    /// <summary>The labels that the pods of all routes have in common.</summary>
    private Dictionary<string, string> Selector()
    {
        var selector = _ports.Select(port => port.Route.Selector.AsEnumerable())
            .Aggregate((common, labels) => common.Intersect(labels)).ToDictionary();
        if (IsMixed)
            selector[CommonLabels.ManagedBy] = CommonLabels.Manager;
        return selector;
    }

    /// <summary>
    /// Builds the manifest of a port. An existing port only gets a new targetPort, and keeps its other fields, such as
    /// its node port.
    /// </summary>
    private JsonObject Port(ServicePort old, string target)
    {
        var existing = _service?.PortManifests.FirstOrDefault(manifest => (int?)manifest["port"] == old.Number);
        var port = existing?.DeepClone().AsObject()
            ?? new JsonObject { ["name"] = old.Name, ["port"] = old.Number, ["protocol"] = "TCP" };
        port["targetPort"] = int.TryParse(target, CultureInfo.InvariantCulture, out var number) ? number : target;
        return port;
    }
}
