using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>
/// Checks that a cluster is what its users need: first from every member's own view, then as a client that writes and
/// reads on every shard.
/// </summary>
public sealed class ClusterCheck(
    ClusterConnections connections, DesiredCluster desired, VerificationOptions? options = null)
{
    private readonly VerificationOptions _options = options ?? new VerificationOptions();

    /// <summary>Repeats both checks until they pass or their time runs out.</summary>
    /// <exception cref="StoppedException">A check still fails at its deadline.</exception>
    public async Task<VerificationReport> VerifyAsync(CancellationToken cancellationToken)
    {
        var observed = await AgreeAsync(cancellationToken);
        var stranded = await StrandedKeys.FindAsync(
            connections, $"Redis Cluster \"{desired.Name}\"", observed, desired.Members, cancellationToken);
        if (!stranded.IsEmpty)
            throw new StoppedException(stranded);
        var shards = await UseAsync(observed, cancellationToken);
        return new VerificationReport(observed, shards);
    }

    /// <summary>Every member's own view, once they are healthy and agree.</summary>
    /// <exception cref="StoppedException">The members don't agree in time.</exception>
    public async Task<ObservedCluster> AgreeAsync(CancellationToken cancellationToken)
    {
        var wait = new Wait($"{desired.Name} to be healthy", _options.HealthTimeout, _options.Poll, connections.Time);
        while (true)
        {
            var observed = await connections.ObserveAsync(desired, cancellationToken);
            var errors = ClusterHealth.Check(observed).Where(finding => finding.Severity == Severity.Error).ToList();
            if (errors.Count == 0)
                return observed;
            if (!await wait.TryPauseAsync(cancellationToken))
            {
                throw new StoppedException([ClusterErrors.VerificationFailed.At(
                    $"Redis Cluster \"{desired.Name}\"",
                    $"The cluster isn't healthy after {_options.HealthTimeout.TotalSeconds:0} s: "
                        + $"{Amounts.Clauses(errors.Select(error => $"{error}"))}.",
                    remedy: "Remove the cause, and run up again.")]);
            }
        }
    }

    /// <summary>
    /// Uses every shard as a client. The client connects directly where it can. With TLS it always goes through the
    /// tunnel, so that TLS with a private CA is set up in only one place.
    /// </summary>
    private async Task<int> UseAsync(ObservedCluster observed, CancellationToken cancellationToken)
    {
        var direct = connections.Connector.CanReachAnnounced && connections.Access.Tls is null;
        await using var tunnel = direct ? null : new MemberTunnel(connections, observed);
        return await new ClientCheck(desired.Name, connections, tunnel, _options).RunAsync(observed, cancellationToken);
    }
}

/// <summary>Deadlines of a verification.</summary>
public sealed record VerificationOptions
{
    /// <summary>The time limit until every member agrees and is healthy. 30 s by default.</summary>
    public TimeSpan HealthTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The time limit until a client has written and read on every shard. 60 s by default, which allows several
    /// attempts, although a tunnel that has stalled is only tried again after 10 s.
    /// </summary>
    public TimeSpan ClientTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The interval of checks. 50 ms by default.</summary>
    public TimeSpan Poll { get; init; } = TimeSpan.FromMilliseconds(50);
}

/// <summary>What a successful verification saw.</summary>
/// <param name="Observed">Every member's own view; they agree.</param>
/// <param name="ShardsWritten">On how many shards a client wrote and read.</param>
public sealed record VerificationReport(ObservedCluster Observed, int ShardsWritten);
