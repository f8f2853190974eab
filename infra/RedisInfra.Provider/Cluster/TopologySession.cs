using RedisInfra.Admin.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Cluster;

/// <summary>Connections to the members, over tunnels where that is needed.</summary>
internal sealed class TopologySession : IAsyncDisposable
{
    private readonly ClusterInputs _inputs;

    private TopologySession(ClusterInputs inputs, IKubeClient? client, ClusterConnections connections)
    {
        _inputs = inputs;
        Client = client;
        Connections = connections;
    }

    /// <summary>Null if the servers aren't on Kubernetes.</summary>
    public IKubeClient? Client { get; }

    public ClusterConnections Connections { get; }

    public static async Task<TopologySession> OpenAsync(
        ProviderEnvironment environment, ClusterInputs inputs, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var (connector, client) = await PodConnector.OpenAsync(environment, inputs.Kubernetes, cancellationToken);
        var access = inputs.Access with { ConnectTimeout = timeout, CommandTimeout = timeout };
        return new TopologySession(inputs, client, new ClusterConnections(connector, access, environment.Time));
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
        var session = await OpenAsync(environment, inputs, timeout, cancellationToken);
        if ((declared.Access.User, declared.Access.Password) == (before.Access.User, before.Access.Password))
            return session;
        var observed = await session.Connections.ObserveAsync(before.Spec.Desired, cancellationToken);
        if (observed.Unreachable.All(view => view.Reason != UnreachableReason.AccessDenied))
            return session;
        await session.DisposeAsync();
        return await OpenAsync(environment, inputs with { Access = before.Access }, timeout, cancellationToken);
    }

    /// <summary>The members that didn't answer.</summary>
    public static IEnumerable<(string Name, string Why)> UncheckedMembers(IEnumerable<NodeView.Unreachable> views) =>
        views.Select(view => (view.Member.Name, view.Detail));

    /// <summary>Whether Kubernetes says that none of the members' pods exists.</summary>
    public async Task<bool> ArePodsGoneAsync(CancellationToken cancellationToken)
    {
        if (Client is null)
            return false;
        var ips = await Client.PodIpsAsync(cancellationToken);
        return !_inputs.Spec.Desired.Members.Any(member => ips.ContainsKey(member.Name));
    }

    public ValueTask DisposeAsync() => Connections.DisposeAsync();
}
