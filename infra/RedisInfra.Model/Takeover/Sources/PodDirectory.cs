using System.Globalization;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Pods;

namespace RedisInfra.Model.Takeover.Sources;

/// <summary>The pods and Services of a namespace. It finds the pod behind an address that a server names.</summary>
public sealed record PodDirectory(string Namespace, IReadOnlyList<PodInfo> Pods, IReadOnlyList<ServiceInfo> Services)
{
    /// <summary>For servers outside of Kubernetes.</summary>
    public static PodDirectory Empty { get; } = new("", [], []);

    private IEnumerable<PodInfo> Living => Pods.Where(pod => !pod.HasEnded);

    /// <summary>The Service with this name; null if there is none.</summary>
    public ServiceInfo? Service(string name) => Services.FirstOrDefault(service => service.Name == name);

    /// <summary>The pod of a server; null if there is none.</summary>
    public PodInfo? Pod(ServerLocation location) =>
        Living.FirstOrDefault(pod => location.IsPod && pod.Name == location.Host);

    /// <summary>The pods that a Service selects, including those that aren't ready.</summary>
    public IEnumerable<PodInfo> PodsOf(ServiceInfo service)
    {
        if (service.Selector.Count == 0)
            return [];
        return Living.Where(pod => service.Selector.All(label => pod.Labels.Contains(label)));
    }

    /// <summary>The servers and Sentinels behind a Service, or only those behind one of its ports.</summary>
    public IEnumerable<ServerLocation> Behind(ServiceInfo service, int? port = null)
    {
        if (port is not null)
            return Behind(service, service.Ports.Where(servicePort => servicePort.Number == port));

        // A server may listen at a port that usually has metrics or the cluster bus.
        var clientPorts = ServicePort.Read(service);
        return Behind(service, clientPorts.Count > 0 ? clientPorts : service.Ports);
    }

    /// <summary>The pods at an IP or a DNS name; none if the address is outside of this namespace.</summary>
    public IEnumerable<ServerLocation> Locate(ServerLocation address)
    {
        var labels = address.Host.TrimEnd('.').Split('.');
        var pods = Living.Where(pod => pod.Ips.Contains(address.Host) || IsDnsNameOf(pod, labels));
        var services = Services.Where(
            service => service.ClusterIps.Contains(address.Host) || IsDnsNameOf(service, labels));
        return pods.Select(pod => new ServerLocation(pod.Name, address.Port, IsPod: true))
            .Concat(services.SelectMany(service => Behind(service, address.Port)));
    }

    /// <summary>
    /// Whether a server may close its port: it runs in a pod without a TCP liveness probe, so Kubernetes doesn't
    /// restart it.
    /// </summary>
    public bool MayClose(ServerLocation location) => Pod(location) is { HasTcpLivenessProbe: false };

    /// <summary>The deployment of RedisInfra that has the pod of a server; null for other pods.</summary>
    public string? DeploymentOf(ServerLocation location) =>
        Pod(location) is { IsManagedByUs: true } pod ? pod.AppLabel("instance") : null;

    /// <summary>The Services for clients that lead to an installation or its proxies, and can be aliases.</summary>
    public IEnumerable<string> ServicesOf(Installation source) => Services
        .Where(service => !service.IsHeadless && LeadsTo(service, source) && !IsAnnounced(service, source))
        .Select(service => service.Name);

    /// <summary>The pods of the proxies in front of an installation.</summary>
    public IEnumerable<PodInfo> ProxiesOf(Installation source) =>
        Services.Where(new SourceProxies(this, source).LeadsToSource).SelectMany(PodsOf).Distinct();

    /// <summary>Whether an installation uses a Service as the address of one of its servers or Sentinels.</summary>
    internal bool IsAnnounced(ServiceInfo service, Installation source) => source.Servers
        .SelectMany(server => server.AnnouncedHosts).Distinct()
        .Any(host => IsAddressOf(service, host, Namespace));

    /// <summary>Whether an IP or a DNS name means this Service for a client in the given namespace.</summary>
    internal bool IsAddressOf(ServiceInfo service, string host, string clientNamespace)
    {
        var labels = host.TrimEnd('.').Split('.');
        var canResolve = labels.Length > 1 || clientNamespace == Namespace;
        return service.ClusterIps.Contains(host) || service.LoadBalancerHosts.Contains(host)
            || (canResolve && IsDnsNameOf(service, labels));
    }

    /// <summary>Whether an IP or a DNS name means this pod for a client in the given namespace.</summary>
    internal bool IsAddressOf(PodInfo pod, string host, string clientNamespace)
    {
        var labels = host.TrimEnd('.').Split('.');
        var canResolve = labels.Length > 2 || clientNamespace == Namespace;
        return pod.Ips.Contains(host) || (canResolve && IsDnsNameOf(pod, labels));
    }

    /// <summary>The Secrets that the pods of these servers have in variables or volumes.</summary>
    public IEnumerable<string> SecretsOf(IEnumerable<ServerLocation> locations) =>
        PodsAt(locations).SelectMany(pod => pod.Secrets).Distinct();

    /// <summary>
    /// The servers and Sentinels of a deployment of RedisInfra. Those behind twemproxy have a pool and a shard, and a
    /// shard with replicas is an instance of its own.
    /// </summary>
    public IEnumerable<(string Pool, string Shard, ServerLocation Location)> OfDeployment(string name)
    {
        var ourPods = Living.Where(pod => pod.IsManagedByUs).ToList();
        var allLabels = Services.Select(service => service.Labels).Concat(ourPods.Select(pod => pod.Labels));
        var isTwemproxy = allLabels.Any(labels => labels.GetValueOrDefault("app.kubernetes.io/name") == "twemproxy"
            && labels.GetValueOrDefault(CommonLabels.Instance) == name);
        foreach (var pod in ourPods)
        {
            var component = pod.AppLabel("component");
            if (component is not ("node" or "sentinel"))
                continue;

            var port = component == "node" ? PodLayout.ServerPort : PodLayout.SentinelPort;
            var location = new ServerLocation(pod.Name, port, IsPod: true);
            var instance = pod.AppLabel("instance") ?? "";
            if (instance == name)
            {
                var pool = pod.Labels.GetValueOrDefault("redisinfra.io/pool", "");
                yield return (pool, pool == "" ? "" : pod.Name, location);
            }
            else if (isTwemproxy && PoolOfShard(name, instance) is { } pool)
            {
                yield return (pool, pool == "" ? "" : instance, location);
            }
        }
    }

    /// <summary>Why a deployment that takes over an installation can't have this name; null if it can.</summary>
    public string? NameConflict(string name, Installation source)
    {
        var pods = PodsAt(source.Servers.Select(server => server.Location));
        if (pods.FirstOrDefault(pod => pod.AppLabel("instance") == name) is { } namesake)
            return $"the pod {namesake.Name} has the label app.kubernetes.io/instance={name}, as the new pods would";

        var isTaken = Service(name) is { } service
            && service.Labels.GetValueOrDefault(CommonLabels.ManagedBy) != CommonLabels.Manager;
        return isTaken ? "a Service has that name already" : null;
    }

    /// <summary>The pool in an instance that is called "DEPLOYMENT-POOL-INDEX"; null for other names.</summary>
    private static string? PoolOfShard(string deployment, string instance)
    {
        if (!instance.StartsWith($"{deployment}-", StringComparison.Ordinal))
            return null;
        var parts = instance[(deployment.Length + 1)..].Split('-');
        return parts is [var pool, var index] && index.All(char.IsDigit) ? pool : null;
    }

    /// <summary>The number of the port that a Service targets; 0 if the pod has no port with that name.</summary>
    private static int PortOf(PodInfo pod, string target)
    {
        if (int.TryParse(target, CultureInfo.InvariantCulture, out var number))
            return number;
        return pod.Ports.FirstOrDefault(port => port.Name == target)?.Number ?? 0;
    }

    private IEnumerable<PodInfo> PodsAt(IEnumerable<ServerLocation> locations) =>
        locations.Select(Pod).OfType<PodInfo>();

    private IEnumerable<ServerLocation> Behind(ServiceInfo service, IEnumerable<ServicePort> ports) => ports
        .SelectMany(port => PodsOf(service).Select(
            pod => new ServerLocation(pod.Name, PortOf(pod, port.Target), IsPod: true)))
        .Where(location => location.Port > 0);

    private bool LeadsTo(ServiceInfo service, Installation source)
    {
        if (new SourceProxies(this, source).LeadsToSource(service))
            return true;

        // The clients of a pool only use its proxies.
        return source.Ring is null
            && Behind(service, ServicePort.Read(service)).Any(location => IsEntryOf(source, location));
    }

    /// <summary>Whether clients that connect to this location reach the installation.</summary>
    private bool IsEntryOf(Installation source, ServerLocation location)
    {
        if (source.Servers.Any(server => server.Location == location))
            return true;
        return DeploymentOf(location) is { } deployment
            && source.Servers.Any(server => DeploymentOf(server.Location) == deployment);
    }

    private bool IsDnsNameOf(PodInfo pod, string[] labels) =>
        labels.Length >= 2 && (labels[0], labels[1]) == (pod.Hostname, pod.Subdomain) && IsThisNamespace(labels[2..]);

    private bool IsDnsNameOf(ServiceInfo service, string[] labels) =>
        labels[0] == service.Name && IsThisNamespace(labels[1..]);

    /// <summary>Whether the DNS labels after the name of a Service mean this namespace.</summary>
    private bool IsThisNamespace(string[] labels) => labels switch
    {
        [] => true,
        [_] or [_, "svc", ..] => labels[0] == Namespace,
        _ => false,
    };
}
