using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Placement;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Cluster;

/// <summary>
/// Runs a step that moves slots, and stops the step if a member dies with its node. The open slots are still finished
/// then, because a master that imports a slot from a dead source answers CLUSTERDOWN until the slot is closed.
/// </summary>
/// <param name="members">The inputs with all members that the step works on.</param>
internal sealed class MoveGuard(
    ProviderEnvironment environment, EngineLog log, Change<ClusterInputs> change, ClusterInputs members)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);

    private DesiredCluster Desired => members.Spec.Desired;

    /// <param name="needed">The pods without which the step can't finish.</param>
    /// <param name="state">Sentences that say what a step that is stopped leaves behind.</param>
    public async Task RunAsync(
        IReadOnlySet<string> needed, Func<CancellationToken, Task> step, string state,
        CancellationToken cancellationToken)
    {
        try
        {
            await NodeGuard.For(environment, change.Inputs)
                .GuardAsync(pod => needed.Contains(pod.Name), step, () => state, cancellationToken);
        }
        catch (Exception exception) when (MayLeaveOpenSlots(exception) && !cancellationToken.IsCancellationRequested)
        {
            await TryFinishOpenSlotsAsync(cancellationToken);
            throw;
        }
    }

    /// <summary>
    /// Waits until each unreachable replica answers again or is marked as failed by the cluster. Returns the failed
    /// replicas; an empty list if the wait times out.
    /// </summary>
    public async Task<IReadOnlyList<Member>> FindDeadAsync(
        TopologySession session, CancellationToken cancellationToken)
    {
        var limit = 2 * TimeSpan.FromMilliseconds(Desired.NodeTimeoutMs ?? FormationDefaults.NodeTimeoutMs);
        var wait = new Wait(
            "each replica to answer or to be marked as failed", limit, s_pollInterval, environment.Time);
        do
        {
            if (DeadReplicas.Find(await session.Connections.ObserveAsync(Desired, cancellationToken)) is { } dead)
                return dead;
            log.Progress(change.Urn, "waiting: a member doesn't answer");
        }
        while (await wait.TryPauseAsync(cancellationToken));

        return [];
    }

    private static bool MayLeaveOpenSlots(Exception exception) => exception switch
    {
        StoppedException => true,
        DiagnosticException failure => failure.Diagnostics.Any(finding => finding.Is(PlacementErrors.StoppedByNode)),
        _ => false,
    };

    /// <summary>A failure is only a warning, so that it doesn't hide why the step has stopped.</summary>
    private async Task TryFinishOpenSlotsAsync(CancellationToken cancellationToken)
    {
        try
        {
            await FinishOpenSlotsAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            await log.WarnAsync(change.Urn, $"Open slots may be left. {exception.Message}");
        }
    }

    private async Task FinishOpenSlotsAsync(CancellationToken cancellationToken)
    {
        await using var session = await TopologySession.OpenAsync(
            environment, members, change.Inputs, Timeouts.Update, cancellationToken);
        if (!OpenSlotPlan.IsOpen(await session.Connections.ObserveAsync(Desired, cancellationToken)))
            return;
        var dead = await FindDeadAsync(session, cancellationToken);
        if (dead.Count == 0)
            return;

        var options = MoveLine.Options(log, change, session.Client?.Agents(environment));
        await StoppedMove.FinishAsync(session.Connections, Desired.Without(dead), dead, options, cancellationToken);
        var names = Amounts.List(dead.Select(member => member.Name));
        await log.InfoAsync(change.Urn, $"The open slots were finished without the failed members {names}.");
    }
}
