using RedisInfra.Admin.Sentinel;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Admin.Servers;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Placement;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Sentinel;

/// <summary>Connections to a set's servers and Sentinels, over tunnels where that is needed.</summary>
internal sealed class SentinelSession(
    IKubeClient? client, ClusterConnections servers, ClusterConnections sentinels, NodeGuard nodeGuard)
    : IAsyncDisposable
{
    /// <summary>Null if the servers aren't on Kubernetes.</summary>
    public IKubeClient? Client => client;

    public SentinelNodes Nodes { get; } = new(servers, sentinels);

    /// <summary>The declared pods that were absent because of their nodes in the last observation.</summary>
    public IReadOnlyList<AbsentPod> Absent { get; private set; } = [];

    /// <param name="others">Servers and Sentinels that were declared before.</param>
    /// <param name="timeout">The limit for one connection or command.</param>
    public static async Task<SentinelSession> OpenAsync(
        ProviderEnvironment environment, SentinelInputs inputs, IEnumerable<DeclaredMember> others, TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var (direct, client) = await PodConnector.OpenAsync(environment, inputs.Kubernetes, cancellationToken);
        var names = inputs.Spec.Members.Concat(inputs.Spec.Sentinels).Concat(others)
            .DistinctBy(member => member.Endpoint).ToDictionary(member => member.Endpoint, member => member.Name);
        var connector = client is null ? direct : new NamedConnector(
            direct, names, (host, cancellationToken) => FindPodAsync(client, host, cancellationToken));
        var access = inputs.Access with { ConnectTimeout = timeout, CommandTimeout = timeout };
        return new SentinelSession(
            client, new ClusterConnections(connector, access, environment.Time),
            new ClusterConnections(connector, access, environment.Time), NodeGuard.For(environment, inputs));
    }

    /// <summary>
    /// Observes all declared servers and Sentinels, and the members of <paramref name="before"/> if it isn't null.
    /// </summary>
    public async Task<ObservedSet> ObserveAsync(
        DeclaredSet set, DeclaredSet? before, CancellationToken cancellationToken)
    {
        var observed = await SentinelSetReader.ReadAsync(
            Nodes, set.MasterName, set.Members.Concat(before?.Members ?? []).Distinct(),
            set.Sentinels.Concat(before?.Sentinels ?? []).Distinct(), cancellationToken);
        var doAllAnswer = observed.Servers.All(server => server.Problem is null)
            && observed.Sentinels.All(sentinel => sentinel.Problem is null);
        Absent = doAllAnswer ? [] : (await nodeGuard.FindAsync(cancellationToken)).Among(set.AllPods).Confirmed();
        return observed;
    }

    /// <summary>A Sentinel may name a server by its pod's IP, or by a name that was declared before.</summary>
    private static async Task<string?> FindPodAsync(
        IKubeClient client, string host, CancellationToken cancellationToken)
    {
        try
        {
            var ips = await client.PodIpsAsync(cancellationToken);
            var podName = host.Split('.')[0];
            return ips.FirstOrDefault(pod => pod.Value == host).Key ?? (ips.ContainsKey(podName) ? podName : null);
        }
        catch (KubeException exception)
        {
            throw new IOException(exception.Message, exception);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await servers.DisposeAsync();
        await sentinels.DisposeAsync();
    }
}
