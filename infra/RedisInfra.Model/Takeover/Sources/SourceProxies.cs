namespace RedisInfra.Model.Takeover.Sources;

/// <summary>
/// Recognizes the proxies in front of a source. A name and a connection aren't enough: oauth2-proxy has both if it
/// keeps its sessions in Redis.
/// </summary>
internal sealed class SourceProxies(PodDirectory directory, Installation source)
{
    private static readonly string[] s_portNames = ["redis", "valkey"];
    private static readonly int[] s_portNumbers = [6379, 6380, 22121];
    private static readonly string[] s_programs = ["twemproxy", "nutcracker"];

    /// <summary>Whether a Service leads to proxies for Redis, whichever servers are behind them.</summary>
    public bool LeadsToRedisProxies(ServiceInfo service)
    {
        var pods = directory.PodsOf(service).ToList();
        if (pods.Count == 0 || !pods.All(pod => pod.IsProxy))
            return false;

        var isTwemproxy = pods.SelectMany(pod => pod.ContainerNames).Intersect(s_programs).Any();
        return LeadsToPool(service) || ServicePort.Read(service).Any(port => isTwemproxy || IsRedisPort(port));
    }

    /// <summary>Whether a Service leads to proxies that have the source's servers behind them.</summary>
    public bool LeadsToSource(ServiceInfo service)
    {
        if (!LeadsToRedisProxies(service))
            return false;
        if (source.Ring is not null)
            return LeadsToPool(service);
        return directory.PodsOf(service).Any(proxy => IsConnected(proxy) || IsInstalledWithSource(proxy));
    }

    private bool LeadsToPool(ServiceInfo service) => source.Ring is { } ring && service.Ports
        .SelectMany(port => directory.Behind(service, port.Number))
        .Any(location => location.Port == ring.ListenPort());

    private bool IsConnected(PodInfo proxy) =>
        source.Servers.SelectMany(server => server.Clients ?? []).Any(client => proxy.Ips.Contains(client.Ip));

    /// <summary>HAProxy has no lasting connection to a server while it has no clients.</summary>
    private bool IsInstalledWithSource(PodInfo proxy) => source.Servers
        .Select(server => directory.Pod(server.Location)).OfType<PodInfo>()
        .Any(server => ReleaseOf(server) == ReleaseOf(proxy) && (proxy.IsManagedByUs || HasAppOf(server, proxy)));

    /// <summary>One release may have several installations of Redis, each with its own proxies.</summary>
    private static bool HasAppOf(PodInfo server, PodInfo proxy) =>
        AppOf(server) is { } app && new[] { app, $"{app}-haproxy", $"{app}-proxy" }.Contains(AppOf(proxy));

    private static string? ReleaseOf(PodInfo pod) =>
        pod.Labels.GetValueOrDefault("release") ?? pod.AppLabel("instance");

    private static string? AppOf(PodInfo pod) => pod.Labels.GetValueOrDefault("app") ?? pod.AppLabel("name");

    private static bool IsRedisPort(ServicePort port) =>
        s_portNames.Any(name => port.Name.Contains(name) || port.Target.Contains(name))
        || s_portNumbers.Any(number => port.Number == number || port.Target == $"{number}");
}
