using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Gives the clients back to the source (docs/runbooks/takeover.md). As at the switch, one write of the
/// record decides which side is valid, and both sides are fenced at that moment.
/// </summary>
/// <param name="report">Receives the progress.</param>
/// <param name="warn">Receives problems that the user must know although the rollback continues.</param>
public sealed class TakeoverRollback(
    ITakeoverSite site, TakeoverRequest request, TimeProvider time, Action<string> report, Func<Diagnostic, Task> warn)
{
    /// <summary>HAProxy's usual limit for a check is 10 s.</summary>
    private static readonly TimeSpan s_firstCheckTime = TimeSpan.FromSeconds(12);

    private readonly TakeoverRecovery _recovery = new(site, request, time) { Warn = warn };

    /// <summary>Checks that the way back is open, and changes nothing.</summary>
    /// <returns>The takeover's record.</returns>
    /// <exception cref="DiagnosticException">The source can't serve its keys again.</exception>
    public async Task<TakeoverRecord> CheckAsync(CancellationToken cancellationToken)
    {
        var record = await _recovery.ReadAsync(cancellationToken);
        switch (record)
        {
            case null or { Stage: TakeoverStage.Copying }:
                throw Refusal(
                    ["the clients haven't been switched"], "To give up, remove `takeover` and `serviceAliases`.");
            case { IsFromMarker: true }:
                throw new DiagnosticException(TakeoverRecord.Lost(request.Target.Name));
            case { IsSourceValidAgain: true }:
                return record;
        }

        var pods = new OldPods(record, await site.SourcePodsAsync(cancellationToken));
        var existing = await site.FindExistingAsync(record.NeededForRollback, cancellationToken);
        var missing = record.NeededForRollback.Except(existing).Select(item => $"{item.Kind} {item.Name}");
        var obstacles = pods.RollbackObstacles(missing).ToList();
        return obstacles.Count == 0 ? record : throw Refusal(obstacles);
    }

    /// <summary>Does all steps that are left.</summary>
    /// <exception cref="DiagnosticException">The rollback is refused, was reverted, or has stopped.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        Urgency.Begin();
        var record = await CheckAsync(cancellationToken);
        if (record.Stage == TakeoverStage.RolledBack)
            return;

        var (access, target) = await _recovery.ReadTargetAsync(cancellationToken);
        await using var targetServers = new OldServers(access, record.Fence);
        if (!record.IsSourceValidAgain)
            record = await BeginAsync(record, target, targetServers, cancellationToken);
        try
        {
            if (!record.IsSourceValidAgain)
                await RestartSourceAsync(record, target, targetServers, cancellationToken);

            // Neither side is writable now, so even a cancelled run goes on.
            record = record with { Stage = TakeoverStage.RollingBack };
            await SwitchBackAsync(record, targetServers, CancellationToken.None);
        }
        catch (Exception failure) when (failure.IsRequestFailure())
        {
            var interrupted = new TakeoverProgress(request, record, new()).DescribeRollback();
            throw new DiagnosticException(interrupted with { Cause = $"The reason: {failure.Message.TrimEnd('.')}." });
        }
    }

    /// <summary>Records all that is needed to return to the target.</summary>
    private async Task<TakeoverRecord> BeginAsync(
        TakeoverRecord record, Installation target, OldServers targetServers, CancellationToken cancellationToken)
    {
        var source = await _recovery.Shutdown.ObserveAsync(record, cancellationToken);
        var found = await targetServers.ReadAsync(target, cancellationToken);
        if (found.Any(server => server.Settings is { IsClosed: true }))
            throw Refusal(["another deployment has taken this one over"], "Roll that takeover back first.");

        // Servers that an interrupted rollback has started had no clients.
        var hasNewWrites = source.Writable.Count > 0 && record.Stage != TakeoverStage.RestartingSource;
        record = record with
        {
            Stage = TakeoverStage.RestartingSource,
            // After an interrupted rollback, only the record has the settings from before the fence.
            FencedTarget = [.. record.FencedTarget.UnionBy(found, server => server.Location)],
            WasWritableAgain = record.WasWritableAgain || hasNewWrites,
        };
        await site.WriteAsync(record, cancellationToken);
        return record;
    }

    /// <summary>Fences the target, and starts the source. After a failure, the target serves again.</summary>
    private async Task RestartSourceAsync(
        TakeoverRecord record, Installation target, OldServers targetServers, CancellationToken cancellationToken)
    {
        try
        {
            report("fencing the deployment");
            await targetServers.FenceAsync(target.Servers.Where(server => server.Watches is null), cancellationToken);
            await site.RouteAsync(record, ClientRoute.Nowhere, cancellationToken);
            report("starting the old servers");
            await site.StartAsync(record, cancellationToken);
            await new SourceRestorer(site, record, time, report).RunAsync(cancellationToken);
        }
        catch (Exception failure)
            when (failure.IsRequestFailure() || failure is ChangedServersException or OperationCanceledException)
        {
            report("returning to the deployment");
            await _recovery.ReturnToTargetAsync(record, CancellationToken.None);
            throw Refusal([failure.Message.TrimEnd('.')], "Clients use this deployment again, with all its keys.");
        }

        foreach (var server in target.Unreachable)
        {
            await warn(TakeoverErrors.OldServerMayReturn.At(
                request.Target.Name, $"{server}, so it has no fence.", cause: "",
                remedy: "Restart the clients that are connected to this server."));
        }
    }

    private async Task SwitchBackAsync(
        TakeoverRecord record, OldServers targetServers, CancellationToken cancellationToken)
    {
        report("switching the clients back");
        await site.WriteAsync(record, cancellationToken);
        var access = await site.SourceAsync(cancellationToken);
        await using var oldServers = new OldServers(access, record.Fence);
        var servers = new OldPods(record, access.Directory).Servers;
        var fenced = await oldServers.LiftAsync(servers, cancellationToken);
        // The switch has written the fence into the servers' config files.
        var unsaved = await oldServers.RewriteConfigAsync(servers, cancellationToken);
        await site.RouteAsync(record, ClientRoute.Source, cancellationToken);
        // Unlike old pods, the target keeps running, so a client that has come back to it would stay there.
        await new ClientDisconnector(targetServers, request, time, warn) { WatchesMasters = true }
            .RunAsync(record.FencedTarget, cancellationToken);
        await DisconnectMisledAsync(record, oldServers, servers, cancellationToken);
        foreach (var workload in record.Workloads)
        {
            if (!await site.ReleaseAsync(workload, cancellationToken))
                await warn(TakeoverErrors.RolloutSuspended.At($"{workload}"));
        }

        // A master has to answer, but a replica may be on a node that is gone for good.
        var left = fenced.Union(unsaved).ToList();
        if (left.Any(server => server.IsMaster))
            throw new IOException($"the fence of {OldServer.Names(left)} couldn't be lifted");
        if (left.Count > 0)
        {
            await warn(TakeoverErrors.FenceNotLifted.At(
                request.Target.Name,
                $"These old servers are unreachable, and aren't restored: {OldServer.Names(left)}.",
                remedy: "When they return, compare their roles and min-replicas-to-write with the other servers."));
        }

        await site.WriteAsync(record with { Stage = TakeoverStage.RolledBack }, cancellationToken);
    }

    /// <summary>
    /// A proxy that has just started takes each server for the master until its first check has ended. It then keeps
    /// the connections to a replica, whose clients could never write.
    /// </summary>
    private async Task DisconnectMisledAsync(
        TakeoverRecord record, OldServers oldServers, IEnumerable<OldServer> servers,
        CancellationToken cancellationToken)
    {
        var hasRestartedProxies = record.Workloads.Any(workload => workload.Kind == Kinds.Deployment);
        var replicas = servers.Where(server => server is { IsMaster: false, Watches: null }).ToList();
        if (!hasRestartedProxies || replicas.Count == 0)
            return;

        report("waiting until the old proxies know the master");
        await Task.Delay(s_firstCheckTime, time, cancellationToken);
        await oldServers.DisconnectClientsAsync(replicas, cancellationToken);
    }

    private DiagnosticException Refusal(IEnumerable<string> reasons, string? remedy = null) =>
        new(TakeoverErrors.RollbackImpossible.At(
            request.Target.Name, $"The takeover can't be rolled back: {Amounts.Clauses(reasons)}.", remedy: remedy));
}
