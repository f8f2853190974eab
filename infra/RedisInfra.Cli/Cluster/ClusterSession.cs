using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Cluster;

/// <summary>A cluster that was found, and connections to its members.</summary>
internal sealed class ClusterSession : IAsyncDisposable
{
    private static readonly TimeSpan s_meetTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(500);

    private ClusterSession(DiscoveredCluster cluster, ClusterConnections nodes) => (Cluster, Nodes) = (cluster, nodes);

    public DiscoveredCluster Cluster { get; }

    public ClusterConnections Nodes { get; }

    /// <exception cref="DiagnosticException">None of the named nodes answers.</exception>
    public static async Task<ClusterSession> OpenAsync(ClusterTarget target, CancellationToken cancellationToken)
    {
        var cluster = await FindAsync(target, cancellationToken);
        return new ClusterSession(cluster, new ClusterConnections(new DirectConnector(), target.Access));
    }

    /// <summary>Finds the current members.</summary>
    /// <exception cref="DiagnosticException">None of the named nodes answers.</exception>
    public static async Task<DiscoveredCluster> FindAsync(ClusterTarget target, CancellationToken cancellationToken)
    {
        // Separate connections: seeds have the names that the caller wrote, members those that nodes use for each
        // other.
        await using var seeds = new ClusterConnections(new DirectConnector(), target.Access);
        return await new ClusterDiscovery(seeds, target.Nodes) { Without = target.Without }
            .FindAsync(cancellationToken);
    }

    /// <summary>
    /// Opens a cluster, and refuses one that isn't complete or has too few masters. When nodes have just met, it waits
    /// some time until all know each other.
    /// </summary>
    /// <exception cref="DiagnosticException">The cluster is refused; has every reason.</exception>
    public static async Task<ClusterSession> OpenWholeAsync(
        ClusterTarget target, Action<string> report, CancellationToken cancellationToken)
    {
        var wait = new Wait("all nodes to know each other", s_meetTimeout, s_retryPause, TimeProvider.System);
        for (var tries = 1; ; tries++)
        {
            var session = await OpenAsync(target, cancellationToken);
            var refused = Refusals(session.Cluster);
            if (refused.IsEmpty)
                return session;

            await session.DisposeAsync();
            if (refused.Any(problem => !problem.Is(CommandLineErrors.MembersDisagree)))
                throw new DiagnosticException(refused);

            if (tries == 1)
                report($"waiting: {refused[0].Text}");

            if (!await wait.TryPauseAsync(cancellationToken))
                throw new DiagnosticException(refused);
        }
    }

    public ValueTask DisposeAsync() => Nodes.DisposeAsync();

    private static ImmutableArray<Diagnostic> Refusals(DiscoveredCluster cluster)
    {
        var masters = cluster.Observed.Live.Count(view => view.Self.IsMaster);
        return !cluster.Problems.IsEmpty || masters >= DesiredCluster.MinShards
            ? cluster.Problems
            :
            [
                CommandLineErrors.TooFewMasters.At(
                    $"Redis Cluster at {cluster.Name}", $"The cluster has {Amounts.Count(masters, "master")}.",
                    remedy: "Name members of a complete cluster, or create one with `redisinfra cluster create`."),
            ];
    }
}
