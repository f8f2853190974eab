using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>Connections to a pool's shards, over tunnels, and to its proxies.</summary>
internal sealed class RingSession : IAsyncDisposable
{
    private readonly IKubeClient _client;
    private readonly ClusterConnections _connections;
    private readonly ShardMasters _masters;
    private readonly ImmutableDictionary<string, ImmutableArray<Member>> _members;

    private RingSession(
        IKubeClient client, ShardMasters masters, ClusterConnections connections, RingInputs inputs,
        ImmutableDictionary<string, ImmutableArray<Member>> members)
    {
        _client = client;
        _masters = masters;
        _connections = connections;
        _members = members;
        Serving = new RingSwitchover(connections, connections.Connector, inputs.Where, inputs.Spec.Ring);
        Proxies = new KubernetesProxies(client, inputs.Spec.Proxies, inputs.Spec.Ring.Name, connections.Time);
    }

    public RingSwitchover Serving { get; }

    public KubernetesProxies Proxies { get; }

    /// <param name="old">The inputs that were declared before; null when there were none.</param>
    /// <param name="access">The credentials for the shards.</param>
    /// <param name="timeout">The limit for one connection or command.</param>
    public static async Task<RingSession> OpenAsync(
        ProviderEnvironment environment, RingInputs inputs, RingInputs? old, ClusterAccess access, TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.RequireKubernetes(), cancellationToken);
        var connector = new PodConnector(client);
        var accessWithTimeout = access with { ConnectTimeout = timeout, CommandTimeout = timeout };
        // Shards that leave are in the old inputs only.
        var members = (old ?? inputs).Spec.Members.SetItems(inputs.Spec.Members);
        var masters = new ShardMasters(connector, accessWithTimeout, members);
        return new RingSession(
            client, masters, new ClusterConnections(masters, accessWithTimeout, environment.Time), inputs, members);
    }

    public RingReviewer CreateReviewer(string where, RingView view) => new(_connections, where, view);

    /// <summary>Tells whether a server has a pod.</summary>
    public async Task<Func<RingServer, bool>> ExistsAsync(CancellationToken cancellationToken)
    {
        var ips = await _client.PodIpsAsync(cancellationToken);
        return server => _members.TryGetValue(server.Name, out var members)
            ? members.Any(member => ips.ContainsKey(member.Name))
            : ips.ContainsKey(server.Name);
    }

    public async ValueTask DisposeAsync()
    {
        await _connections.DisposeAsync();
        await _masters.DisposeAsync();
    }
}
