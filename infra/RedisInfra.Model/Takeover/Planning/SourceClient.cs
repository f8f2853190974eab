using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>A pod or an address, with its connections to all servers and Sentinels of the source.</summary>
/// <param name="Name">"namespace/pod", or the IP if no pod is known.</param>
/// <param name="Pod">Null if no pod is known.</param>
/// <param name="Connections">Empty for a pod that isn't connected.</param>
internal sealed record SourceClient(
    string Name, ClientPod? Pod, ClientOrigin Origin,
    IReadOnlyList<(FoundServer Server, ClientConnection Connection)> Connections)
{
    private const int MaxPodsOfWorkload = 3;
    private const int MaxAddresses = 20;

    public bool IsConnected => Connections.Count > 0;

    public bool UsesSentinels => Connections.Any(entry => entry.Server.Watches is not null);

    public IEnumerable<string> Ips => Pod?.Ips ?? [Name];

    /// <summary>Its connections without those to Sentinels.</summary>
    public IEnumerable<ClientConnection> DataConnections =>
        Connections.Where(entry => entry.Server.Watches is null).Select(entry => entry.Connection);

    /// <summary>Shortens the list for each workload, so that a large workload can't hide another one.</summary>
    public static string Names(IEnumerable<SourceClient> clients)
    {
        var workloads = clients.DistinctBy(client => client.Name)
            .OrderBy(client => client.Name, StringComparer.Ordinal)
            .GroupBy(client => (client.Pod?.Namespace, client.Pod?.Owner ?? client.Pod?.Name), client => client.Name);
        var lists = workloads.Select(
            names => Amounts.List(names, names.Key.Namespace is null ? MaxAddresses : MaxPodsOfWorkload));
        return string.Join(", ", lists);
    }
}

/// <summary>What is at the other end of a connection to the source.</summary>
internal enum ClientOrigin
{
    /// <summary>The pod of an application, or an address that belongs to no known pod.</summary>
    Application,

    /// <summary>A proxy of the source, which hides the addresses of its own clients.</summary>
    Proxy,

    /// <summary>A pod of the source itself: a probe, a script, a tunnel, or the sidecar of a service mesh.</summary>
    SourcePod,
}
