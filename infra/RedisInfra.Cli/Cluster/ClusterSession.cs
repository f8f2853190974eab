using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Discovery;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Cluster;

/// <summary>A cluster that was found, and connections to its members.</summary>
internal sealed record ClusterSession(DiscoveredCluster Cluster, ClusterConnections Nodes) : IAsyncDisposable
{
    private static readonly TimeSpan s_meetTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_retryPause = TimeSpan.FromMilliseconds(500);

    /// <exception cref="DiagnosticException">None of the named members answers.</exception>
    public static async Task<ClusterSession> OpenAsync(ClusterTarget target, CancellationToken cancellationToken)
    {
        var cluster = await FindAsync(target, cancellationToken);
        return new ClusterSession(cluster, new ClusterConnections(new DirectConnector(), target.Access));
    }

    /// <summary>Finds the current members.</summary>
    /// <exception cref="DiagnosticException">None of the named members answers.</exception>
    public static async Task<DiscoveredCluster> FindAsync(ClusterTarget target, CancellationToken cancellationToken)
    {
        // These connections aren't reused: seeds have the addresses that the user wrote, and members have the
        // addresses that they announce.
        await using var seeds = new ClusterConnections(new DirectConnector(), target.Access);
        return await new ClusterDiscovery(seeds, target.Nodes) { IgnoredAddresses = target.Without }
            .FindAsync(cancellationToken);
    }

    /// <summary>
    /// Opens a cluster, and refuses it if it isn't complete or has too few masters. If members have just met, this
    /// waits some time until all know each other.
    /// </summary>
    /// <exception cref="DiagnosticException">All reasons why the cluster is refused.</exception>
    public static async Task<ClusterSession> OpenWholeAsync(
        ClusterTarget target, CommandOutput output, CancellationToken cancellationToken)
    {
        var wait = new Wait("all members to know each other", s_meetTimeout, s_retryPause, TimeProvider.System);
        var hasReported = false;
        while (true)
        {
            var session = await OpenAsync(target, cancellationToken);
            var refused = Refusals(session.Cluster);
            if (refused.IsEmpty)
                return session;

            await session.DisposeAsync();
            if (refused.Any(problem => !problem.Is(CommandLineErrors.MembersDisagree)))
                throw new DiagnosticException(refused);

            if (!hasReported)
                output.Report($"waiting: {refused[0].Text}");
            hasReported = true;

            if (!await wait.TryPauseAsync(cancellationToken))
                throw new DiagnosticException(refused);
        }
    }

    public ValueTask DisposeAsync() => Nodes.DisposeAsync();

    private static ImmutableArray<Diagnostic> Refusals(DiscoveredCluster cluster)
    {
        var masters = cluster.Observed.Live.Count(view => view.Self.IsMaster);
        if (!cluster.Problems.IsEmpty || masters >= DesiredCluster.MinShards)
            return cluster.Problems;

        var refusal = ClusterErrors.TooFewMasters.At(
            $"Redis Cluster at {cluster.Name}", $"The cluster has {Amounts.Count(masters, "master")}.",
            remedy: "Name members of a complete cluster, or create one with `redisinfra cluster create`.");
        return [refusal];
    }
}
