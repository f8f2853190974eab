using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Twemproxy.Serving;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>Connections to a pool's shards, over tunnels, and to its proxies.</summary>
internal sealed class RingSession(
    IKubeClient client, ShardMasters masters, ClusterConnections connections, RingInputs inputs,
    ImmutableDictionary<string, ImmutableArray<Member>> members) : IAsyncDisposable
{
    public RingSwitchover Serving { get; } = new(connections, connections.Connector, inputs.Where, inputs.Spec.Ring);

    public KubernetesProxies Proxies => new(client, inputs.Spec.Proxies, inputs.Spec.Ring.Name, connections.Time);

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

    public RingChangeCheck CreateCheck(string where, RingView view) => new(connections, where, view);

    /// <summary>Tells whether a server has a pod.</summary>
    public async Task<Func<RingServer, bool>> ExistsAsync(CancellationToken cancellationToken)
    {
        var ips = await client.PodIpsAsync(cancellationToken);
        return server => members.TryGetValue(server.Name, out var shard)
            ? shard.Any(member => ips.ContainsKey(member.Name))
            : ips.ContainsKey(server.Name);
    }

    public async ValueTask DisposeAsync()
    {
        await connections.DisposeAsync();
        await masters.DisposeAsync();
    }
}
