using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>Finds out who is behind the connections of a source: docs/reference/takeover-sources.md#clients.</summary>
/// <param name="Directory">The pods and Services in the namespace of the source.</param>
/// <param name="Aliases">The declared aliases.</param>
/// <param name="Pods">The pods of all namespaces that could be read.</param>
public sealed record ClientCensus(PodDirectory Directory, IReadOnlyList<Alias> Aliases, IReadOnlyList<ClientPod> Pods)
{
    /// <summary>For servers outside of Kubernetes.</summary>
    public static ClientCensus Empty { get; } = new(PodDirectory.Empty, [], []);

    /// <summary>Whether RBAC has allowed listing the pods of all namespaces.</summary>
    public bool HasAllPods { get; init; } = true;

    /// <summary>The aliases in the namespace of the source.</summary>
    public IEnumerable<Alias> LocalAliases => Aliases.Where(alias => alias.Namespace == Directory.Namespace);

    /// <summary>All that are connected, and all other pods, which may connect later or through a proxy.</summary>
    internal List<SourceClient> FindClients(Installation source)
    {
        var connections = source.Servers
            .SelectMany(server => server.Clients ?? [], (server, connection) => (server, connection))
            .Where(entry => !entry.connection.IsInfrastructure)
            .ToLookup(entry => entry.connection.Ip);
        var origins = FindOrigins(source);
        var clients = new List<SourceClient>();
        foreach (var pod in Pods.Where(pod => !pod.Name.Contains("redis-exporter")))
        {
            var origin = origins.GetValueOrDefault((pod.Namespace, pod.Name), ClientOrigin.Application);
            clients.Add(new($"{pod}", pod, origin, [.. pod.Ips.SelectMany(ip => connections[ip])]));
        }

        foreach (var address in connections.ExceptBy(Pods.SelectMany(pod => pod.Ips), address => address.Key))
        {
            // The kubelet and load balancers check the servers from addresses that belong to no pod.
            if (address.All(entry => entry.connection.LooksLikeHealthCheck))
                continue;
            var isInPod = IpText.IsLoopback(address.Key) && address.All(entry => entry.server.Location.IsPod);
            var origin = isInPod ? ClientOrigin.SourcePod : ClientOrigin.Application;
            clients.Add(new(address.Key, null, origin, [.. address]));
        }

        return clients;
    }

    /// <summary>Says which clients can't be seen or can't be identified.</summary>
    internal void ReportBlindSpots(Installation source, List<SourceClient> clients, ClientReport report)
    {
        var unlisted = source.Servers.Where(server => server.Clients is null).Select(server => $"{server.Location}");
        if (unlisted.Any())
            report.Unchecked.Add(new($"the clients of {Amounts.List(unlisted)}", "CLIENT LIST is blocked there"));

        var unknown = clients.Where(client => client is { Pod: null, Origin: ClientOrigin.Application }).ToList();
        if (!HasAllPods && unknown.Count > 0)
        {
            report.Unchecked.Add(new(
                $"the clients at {SourceClient.Names(unknown)}",
                "the RBAC permission to list the pods of all namespaces is missing"));
        }

        report.Warn(
            clients.Where(client => client.Origin == ClientOrigin.Proxy || IsSidecar(client)),
            names => $"the servers can't see which clients are behind {names}. Check that the setting clients "
                + "admits them, and that they use a Service in serviceAliases");

        static bool IsSidecar(SourceClient client) => client.Origin == ClientOrigin.SourcePod
            && client.DataConnections.Any(connection => !RoutineCommands.Contains(connection.LastCommand));
    }

    private Dictionary<(string Namespace, string Pod), ClientOrigin> FindOrigins(Installation source)
    {
        var aliased = LocalAliases.Select(alias => alias.Service).OfType<ServiceInfo>().SelectMany(Directory.PodsOf);
        var origins = Directory.ProxiesOf(source).Union(aliased.Where(pod => pod.IsProxy))
            .ToDictionary(pod => (Directory.Namespace, pod.Name), _ => ClientOrigin.Proxy);
        var locations = source.Servers.Select(server => server.Location)
            .Concat(source.Unreachable.Select(server => server.Location));
        foreach (var location in locations.Where(location => location.IsPod))
            origins[(Directory.Namespace, location.Host)] = ClientOrigin.SourcePod;
        return origins;
    }
}
