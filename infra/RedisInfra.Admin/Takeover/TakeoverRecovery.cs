using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Leaves either the source or the target writable, never both, no matter where a run has ended: the source until the
/// switch is recorded, and the target from then on.
/// </summary>
internal sealed class TakeoverRecovery(ITakeoverSite site, TakeoverRequest request, TimeProvider time)
{
    /// <summary>The timestamp at which the clients of the source were disconnected.</summary>
    public long DisconnectedAt { get; private set; }

    public Func<Diagnostic, Task> Warn { get; set; } = _ => Task.CompletedTask;

    public SourceShutdown Shutdown => new(site, request, time, Warn);

    public async Task<(ServerAccess Access, Installation Target)> ReadTargetAsync(CancellationToken cancellationToken)
    {
        var (access, seeds) = await site.TargetAsync(cancellationToken);
        return (access, await InstallationReader.ReadAsync(access, seeds, cancellationToken));
    }

    /// <exception cref="DiagnosticException">The deployment has already taken over another source.</exception>
    public async Task<TakeoverRecord?> ReadAsync(CancellationToken cancellationToken)
    {
        var record = await ReadRecordOrMarkerAsync(cancellationToken);
        if (record is null || record.Stage == TakeoverStage.Copying)
            return record;
        if (record.Source == request.Source)
            return record;
        throw new DiagnosticException(TakeoverErrors.OtherSource.At(
            request.Target.Name,
            $"This deployment has already taken over {record.Source}, and `takeover` now names {request.Source}."));
    }

    /// <summary>
    /// Reverts a switch or a rollback that wasn't recorded, finishes a recorded switch, or repairs what others have
    /// changed since the switch.
    /// </summary>
    /// <returns>
    /// The record afterwards (null if there is none), and a message for the user if a switch was finished.
    /// </returns>
    public async Task<(TakeoverRecord? Record, string? Message)> RunAsync(CancellationToken cancellationToken)
    {
        var record = await ReadAsync(cancellationToken);
        switch (record)
        {
            case { IsSourceValidAgain: true }:
                throw new DiagnosticException(DescribeRollback(record));
            case { Stage: TakeoverStage.Copying, Old: [_, ..] }:
                return (await UndoAsync(record, cancellationToken), null);
            case { Stage: TakeoverStage.Switching }:
                var message = await ResumeSwitchAsync(record, cancellationToken);
                return (record with { Stage = TakeoverStage.Switched }, message);
            case { Stage: TakeoverStage.RestartingSource }:
                return (await ReturnToTargetAsync(record, cancellationToken), null);
            case { Stage: TakeoverStage.Switched }:
                await Shutdown.RepairAsync(record, cancellationToken);
                break;
        }

        return (record, null);
    }

    /// <summary>Reverts a rollback that hasn't yet made the source the valid side.</summary>
    /// <exception cref="DiagnosticException">Consent is missing, or the target stays fenced.</exception>
    public async Task<TakeoverRecord> ReturnToTargetAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        // The rollback may only be hanging. After this write, it can no longer record that the source is valid.
        record = record with { Recoveries = record.Recoveries + 1 };
        await site.WriteAsync(record, cancellationToken);
        (await Shutdown.ObserveAsync(record, cancellationToken)).RequireConsent(request);

        var (access, _) = await site.TargetAsync(cancellationToken);
        await using var target = new OldServers(access, record.Fence);
        var fenced = await target.LiftAsync(record.FencedTarget, cancellationToken);
        await site.RouteAsync(record, ClientRoute.Target, cancellationToken);
        record = await Shutdown.CloseAndStopAsync(record, cancellationToken);
        if (fenced.Count > 0)
        {
            throw new DiagnosticException(TakeoverErrors.FenceNotLifted.At(
                request.Target.Name, $"A rollback has fenced {OldServer.Names(fenced)}, which is unreachable now.",
                remedy: "Bring these pods back, and run `redisinfra up`."));
        }

        record = record with { Stage = TakeoverStage.Switched, FencedTarget = [] };
        await site.WriteAsync(record, cancellationToken);
        return record;
    }

    private async Task<string> ResumeSwitchAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        var source = await site.SourceAsync(cancellationToken);
        await using var oldServers = new OldServers(source, record.Fence);
        var servers = new OldPods(record, source.Directory).Servers;
        var (writable, _) = await oldServers.FindWritableAsync(servers, cancellationToken);
        if (writable.Count > 0)
        {
            throw new DiagnosticException(TakeoverErrors.BothSidesWritable.At(
                request.Target.Name,
                $"The switch was interrupted, and {OldServer.Names(writable)} has lost its fence since."));
        }

        // The switch is also finished while the target is unhealthy. Its masters then get no marker.
        var (access, installation) = await ReadTargetAsync(cancellationToken);
        await using var target = installation.Problems().Any() ? null : new TargetServers(installation, time);
        if (target is not null)
            await target.ConnectAsync(access, cancellationToken);
        return await FinishAsync(record, oldServers, target, cancellationToken);
    }

    /// <summary>Lifts the fence. Stores and returns a record with only the servers that may still have it.</summary>
    public async Task<TakeoverRecord> LiftAsync(
        TakeoverRecord record, OldServers oldServers, CancellationToken cancellationToken)
    {
        record = record with { Old = await oldServers.LiftAsync(record.Old, cancellationToken) };
        if (record.Old.Count > 0)
        {
            var stillFenced = TakeoverErrors.FenceNotLifted.At(
                request.Target.Name,
                $"The fence of {OldServer.Names(record.Old)} couldn't be lifted, so writes may be refused.",
                remedy: $"Run up again, or send {FormatLiftCommands(record.Old)} to these servers.");
            await Warn(stillFenced with { Severity = Severity.Warning });
        }

        await site.WriteAsync(record, cancellationToken);
        return record;
    }

    /// <summary>Records the switch, and carries it out.</summary>
    public async Task<string> FinishAsync(
        TakeoverRecord record, OldServers oldServers, TargetServers? target, CancellationToken cancellationToken)
    {
        IReadOnlyList<OldServer> unreachable;
        try
        {
            await site.WriteAsync(record, cancellationToken);
            await site.SwitchAsync(record, cancellationToken);
            var marking = target?.WriteMarkerAsync(record.Source, cancellationToken) ?? Task.CompletedTask;
            var disconnector = new ClientDisconnector(oldServers, request, time, Warn);
            unreachable = await disconnector.RunAsync(record.Old, cancellationToken);
            DisconnectedAt = disconnector.DisconnectedAt;
            await marking;
            record = await Shutdown.StopAsync(record, record.Old.Except(unreachable), oldServers, cancellationToken);
            await site.WriteAsync(record with { Stage = TakeoverStage.Switched }, cancellationToken);
        }
        catch (Exception failure)
        {
            var why = FailureReason.From(failure);
            var interrupted = TakeoverErrors.SwitchInterrupted.At(
                request.Target.Name, $"The switch has stopped: {why.Text}.",
                cause: "All keys are copied, and the old servers take no writes.",
                remedy: "Run up again now, because clients may be unable to write until then.");
            throw new DiagnosticException([interrupted, .. why.Findings]);
        }

        if (unreachable.Count > 0)
        {
            await Warn(TakeoverErrors.OldServerMayReturn.At(
                request.Target.Name,
                $"{OldServer.Names(unreachable)} is unreachable, so its clients couldn't be disconnected.",
                remedy: "Make sure that this server is stopped."));
        }

        return "Clients now use this deployment. `redisinfra status` names the next step.";
    }

    /// <inheritdoc cref="TakeoverRun.ForgetAsync"/>
    public async Task ForgetAsync(CancellationToken cancellationToken)
    {
        var record = await ReadRecordOrMarkerAsync(cancellationToken);
        var removed = $"The takeover of {record?.Source} is removed";
        switch (record?.Stage)
        {
            case TakeoverStage.Copying:
                var remaining = await UndoAsync(record, cancellationToken);
                await Warn(TakeoverErrors.RemovedUnfinished.At(
                    request.Target.Name, $"{removed}, although it hasn't finished.",
                    remedy: "The source has all keys. This deployment may lack some."));
                if (remaining.Old.Count > 0)
                    throw new DiagnosticException(StillFenced(remaining));
                break;
            case TakeoverStage.Switching:
                throw new DiagnosticException(TakeoverErrors.SwitchInterrupted.At(
                    request.Target.Name,
                    $"{removed}, and its switch was interrupted, so clients may be unable to write.",
                    remedy: "If the deployment's pods still exist, declare `takeover` again, and run up: it finishes "
                        + $"the switch. Otherwise run `redisinfra takeover rollback {request.Target.Deployment}`."));
            case TakeoverStage.RestartingSource or TakeoverStage.RollingBack:
                throw new DiagnosticException(DescribeRollback(record));
            case TakeoverStage.Switched:
                var pods = new OldPods(record, await site.SourcePodsAsync(cancellationToken));
                if (pods.All.Any(pod => pod.IsStopped))
                    throw new DiagnosticException(TakeoverErrors.RemovedWithStoppedPods.At(request.Target.Name));
                break;
        }

        await site.WriteAsync(null, cancellationToken);
    }

    /// <summary>The refusal to delete a record that is still needed to lift a fence.</summary>
    public Diagnostic StillFenced(TakeoverRecord record) => TakeoverErrors.FenceNotLifted.At(
        request.Target.Name,
        $"The takeover of {record.Source} is given up, and {OldServer.Names(record.Old)} may still refuse writes, "
        + "because the fence couldn't be lifted.");

    private Diagnostic DescribeRollback(TakeoverRecord record) =>
        new TakeoverProgress(request, record, new()).DescribeRollback();

    /// <summary>
    /// Reads the record; null if there is neither a record nor a marker. After the switch, the target's servers also
    /// have a marker. The marker wins over a lost or outdated record, which would cause another copy.
    /// </summary>
    private async Task<TakeoverRecord?> ReadRecordOrMarkerAsync(CancellationToken cancellationToken)
    {
        var record = await site.ReadAsync(cancellationToken);
        if (record is { Stage: not TakeoverStage.Copying })
            return record;

        var (_, target) = await ReadTargetAsync(cancellationToken);
        var marked = target.Servers.FirstOrDefault(server => server.Marker != "");
        if (marked is null)
            return record;
        return new TakeoverRecord(marked.Marker, TakeoverStage.Switched, new WriteFence(WriteFence.Closed, 1), []);
    }

    /// <summary>
    /// Lifts the fence of an earlier run. That run may only be hanging, so the record is changed first: the earlier run
    /// then fails if it wakes up and tries to record the switch.
    /// </summary>
    private async Task<TakeoverRecord> UndoAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        await using var oldServers = new OldServers(await site.SourceAsync(cancellationToken), record.Fence);
        record = record with { Recoveries = record.Recoveries + 1 };
        await site.WriteAsync(record, cancellationToken);
        return await LiftAsync(record, oldServers, cancellationToken);
    }

    private static string FormatLiftCommands(IEnumerable<OldServer> servers)
    {
        var original = servers.Select(server => server.Settings).OfType<WriteFence>().FirstOrDefault(WriteFence.None);
        return $"CONFIG SET {WriteFence.ReplicasSetting} {original.Replicas} and "
            + $"CONFIG SET {WriteFence.LagSetting} {original.Lag}";
    }
}
