using RedisInfra.Admin.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>Connections to the members, over tunnels where that is needed.</summary>
internal sealed class TopologySession(IKubeClient? client, ClusterConnections connections) : IAsyncDisposable
{
    /// <summary>Null if the servers aren't on Kubernetes.</summary>
    public IKubeClient? Client => client;

    public ClusterConnections Connections => connections;

    public static async Task<TopologySession> OpenAsync(
        ProviderEnvironment environment, ClusterInputs inputs, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var (connector, client) = await PodConnector.OpenAsync(environment, inputs.Kubernetes, cancellationToken);
        var access = inputs.Access with { ConnectTimeout = timeout, CommandTimeout = timeout };
        return new TopologySession(client, new ClusterConnections(connector, access, environment.Time));
    }

    /// <summary>
    /// Opens connections to the members of <paramref name="before"/> while a change is under way. The members may
    /// already have the new login and TLS settings, or still the old settings, so both are tried.
    /// </summary>
    public static async Task<TopologySession> OpenAsync(
        ProviderEnvironment environment, ClusterInputs before, ClusterInputs declared, TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var inputs = before with
        {
            Access = declared.Access,
            Kubernetes = declared.Kubernetes?.WithTlsOf(before.Kubernetes),
        };
        return await OpenAsync(environment, inputs, timeout, cancellationToken);
    }

    /// <summary>The members that didn't answer.</summary>
    public static IEnumerable<(string Name, string Why)> UncheckedMembers(IEnumerable<NodeView.Unreachable> views) =>
        views.Select(view => (view.Member.Name, view.Detail));

    public ValueTask DisposeAsync() => Connections.DisposeAsync();
}
