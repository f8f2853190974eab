using RedisInfra.Model.Errors;
using RedisInfra.Model.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Leaves either the source or the target writable, never both, no matter where a run has ended: the source until the
/// switch is recorded, and the target from then on.
/// </summary>
internal sealed class TakeoverRecovery(ITakeoverSite site, TakeoverRequest request, TimeProvider time)
{
    private const string RollbackGuide = "docs/how-to/take-over.md#back-to-the-old-servers";

    /// <summary>
    /// The time until all Kubernetes nodes have the new endpoints: kube-proxy applies changes once a second.
    /// </summary>
    private static readonly TimeSpan s_endpointDelay = TimeSpan.FromSeconds(1.2);

    /// <summary>
    /// A client needs this time to connect again. A shorter interval made StackExchange.Redis slower.
    /// </summary>
    private static readonly TimeSpan s_disconnectInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>The timestamp at which the clients of the source were disconnected.</summary>
    public long DisconnectedAt { get; private set; }

    public Func<Diagnostic, Task> Warn { get; set; } = _ => Task.CompletedTask;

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
            $"This deployment has already taken over {record.Source}, and takeOver now names {request.Source}."));
    }

    /// <summary>
    /// Rolls back a switch that wasn't recorded, finishes a recorded switch, or renews the fence after a finished
    /// switch.
    /// </summary>
    /// <returns>
    /// The record afterwards (null if there is none), and a message for the user if a switch was finished.
    /// </returns>
    public async Task<(TakeoverRecord? Record, string? Message)> RunAsync(CancellationToken cancellationToken)
    {
        if (await ReadAsync(cancellationToken) is not { } record)
            return (null, null);
        if (record is { Stage: not TakeoverStage.Switching, Old: [] })
            return (record, null);
        if (record.Stage == TakeoverStage.Done)
        {
            await FenceAgainAsync(record, cancellationToken);
            return (record, null);
        }

        await using var oldServers = new OldServers(await site.SourceAsync(cancellationToken), record.Fence);
        if (record.Stage == TakeoverStage.Copying)
            return (await UndoAsync(record, oldServers, cancellationToken), null);

        var writable = await oldServers.FindWritableAsync(record.Old, cancellationToken);
        if (writable.Count > 0)
        {
            throw new DiagnosticException(TakeoverErrors.BothSidesWritable.At(
                request.Target.Name,
                $"The switch was interrupted, and {FormatNames(writable)} has lost its fence since."));
        }

        // The switch is also finished while the target is unhealthy. Its masters then get no marker.
        var (access, installation) = await ReadTargetAsync(cancellationToken);
        await using var target = installation.Problems().Any() ? null : new TargetServers(installation, time);
        if (target is not null)
            await target.ConnectAsync(access, cancellationToken);
        var message = await FinishAsync(record, oldServers, target, cancellationToken);
        return (record with { Stage = TakeoverStage.Done }, message);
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
                $"The fence of {FormatNames(record.Old)} couldn't be lifted, so writes may be refused.",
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
            unreachable = await DisconnectClientsAsync(record.Old, oldServers, cancellationToken);
            await marking;
            await Task.WhenAll(record.StatefulSets.Select(name => HoldAsync(name, cancellationToken)));
            await MoveClusterClientsAsync(record.Old.Except(unreachable), oldServers, cancellationToken);
            await site.WriteAsync(record with { Stage = TakeoverStage.Done }, cancellationToken);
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
                $"{FormatNames(unreachable)} is unreachable, so its clients couldn't be disconnected.",
                remedy: "Make sure that this server is stopped."));
        }

        return $"Clients now use this deployment. {record.Advice}{FormatOldSlots(record)}";
    }

    /// <summary>Finds the old pods that take writes again after the switch, because they have restarted.</summary>
    public async Task<IReadOnlyList<OldServer>> FindRestartedAsync(
        TakeoverRecord record, CancellationToken cancellationToken)
    {
        var access = await site.SourceAsync(cancellationToken);
        await using var oldServers = new OldServers(access, record.Fence);
        return await oldServers.FindWritableAsync(RemainingPods(record, access), cancellationToken);
    }

    /// <inheritdoc cref="TakeoverRun.ForgetAsync"/>
    public async Task ForgetAsync(CancellationToken cancellationToken)
    {
        var record = await ReadRecordOrMarkerAsync(cancellationToken);
        var removed = $"The takeover of {record?.Source} is removed";

        // If the target is destroyed, the switch can't be finished, and only the source can be made writable.
        if (record?.Stage == TakeoverStage.Switching && !await IsTargetDestroyedAsync(cancellationToken))
        {
            throw new DiagnosticException(TakeoverErrors.SwitchInterrupted.At(
                request.Target.Name, $"{removed}, and its switch was interrupted, so clients may be unable to write.",
                remedy: "Declare takeOver again, and run up: it finishes the switch. "
                    + $"Or go back: see {RollbackGuide}."));
        }

        if (record is { Stage: not TakeoverStage.Done })
        {
            await using var oldServers = new OldServers(await site.SourceAsync(cancellationToken), record.Fence);
            // If a fence can't be lifted, the record stays. It is reset to Copying, so that no later run finishes a
            // switch to servers that were destroyed.
            var remaining = await UndoAsync(
                record with { Stage = TakeoverStage.Copying }, oldServers, cancellationToken);
            var remedy = record.Stage == TakeoverStage.Copying
                ? "The source has all keys. This deployment may lack some."
                : "The source lacks all that clients have written here. It may not serve yet: see "
                    + $"{RollbackGuide}.{FormatOldSlots(record)}";
            await Warn(TakeoverErrors.RemovedUnfinished.At(
                request.Target.Name, $"{removed}, although it hasn't finished.", remedy: remedy));
            if (remaining.Old.Count > 0)
                throw new DiagnosticException(StillFenced(remaining));
        }

        await site.WriteAsync(null, cancellationToken);
    }

    /// <summary>The refusal to delete a record that is still needed to lift a fence.</summary>
    public Diagnostic StillFenced(TakeoverRecord record) => TakeoverErrors.FenceNotLifted.At(
        request.Target.Name,
        $"The takeover of {record.Source} is given up, and {FormatNames(record.Old)} may still refuse writes, "
        + "because the fence couldn't be lifted.");

    /// <summary>
    /// Only a target without any pods counts as destroyed, because an unreachable server may come back.
    /// </summary>
    private async Task<bool> IsTargetDestroyedAsync(CancellationToken cancellationToken)
    {
        var (_, target) = await ReadTargetAsync(cancellationToken);
        return target.Servers.Count == 0 && target.Unreachable.Count == 0;
    }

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
        return new TakeoverRecord(marked.Marker, TakeoverStage.Done, new WriteFence(WriteFence.Closed, 1), []);
    }

    /// <summary>
    /// Lifts the fence of an earlier run. That run may only be hanging, so the record is changed first: the earlier run
    /// then fails if it wakes up and tries to record the switch.
    /// </summary>
    private async Task<TakeoverRecord> UndoAsync(
        TakeoverRecord record, OldServers oldServers, CancellationToken cancellationToken)
    {
        record = record with { Recoveries = record.Recoveries + 1 };
        await site.WriteAsync(record, cancellationToken);
        return await LiftAsync(record, oldServers, cancellationToken);
    }

    /// <summary>
    /// The old servers whose pods still belong to the same workload. Nothing proves that a host, or a pod of another
    /// workload, is still the old server.
    /// </summary>
    private static List<OldServer> RemainingPods(TakeoverRecord record, ServerAccess access)
    {
        var pods = record.Old.Where(server => server.Owner is not null);
        return [.. pods.Where(pod => pod.Owner == access.Directory.OwnerOf(pod.Location))];
    }

    /// <summary>
    /// Lists the slots that the masters of an old cluster have dropped, because the user can't find them anywhere else.
    /// Returns "" if the source is no cluster.
    /// </summary>
    private static string FormatOldSlots(TakeoverRecord record)
    {
        var masters = record.Old.Where(server => !string.IsNullOrEmpty(server.Slots));
        var lines = string.Concat(masters.Select(master => $"\n  {master.Location} {master.Slots}"));
        return lines == "" ? "" : $"\nTo go back, you need the slots of the old masters:{lines}";
    }

    private static string FormatLiftCommands(IEnumerable<OldServer> servers)
    {
        var original = servers.Select(server => server.Settings).OfType<WriteFence>().FirstOrDefault(WriteFence.None);
        return $"CONFIG SET {WriteFence.ReplicasSetting} {original.Replicas} and "
            + $"CONFIG SET {WriteFence.LagSetting} {original.Lag}";
    }

    private static string FormatNames(IEnumerable<OldServer> servers) =>
        Amounts.List(servers.Select(server => $"{server.Location}"));

    /// <summary>See docs/explanation/takeover.md#clients-that-remember-servers.</summary>
    /// <returns>The servers that are unreachable.</returns>
    private async Task<List<OldServer>> DisconnectClientsAsync(
        IReadOnlyList<OldServer> servers, OldServers oldServers, CancellationToken cancellationToken)
    {
        var hasSentinels = servers.Any(server => server.Watches is not null);
        var unreachable = hasSentinels
            ? await oldServers.CloseSentinelsAsync(servers, cancellationToken)
            : await oldServers.CloseAsync(servers, cancellationToken);
        DisconnectedAt = time.GetTimestamp();
        while (time.GetElapsedTime(DisconnectedAt) < s_endpointDelay)
        {
            if (hasSentinels)
            {
                var failed = await oldServers.DisconnectWritersAsync(servers.Except(unreachable), cancellationToken);
                unreachable.AddRange(failed);
            }


            await Task.Delay(s_disconnectInterval, time, cancellationToken);
        }

        // A Kubernetes node that is late with the new endpoints may have routed a client to an old server again.
        var notClosed = await oldServers.CloseAsync([.. servers.Except(unreachable)], cancellationToken);
        return [.. unreachable, .. notClosed];
    }

    private async Task MoveClusterClientsAsync(
        IEnumerable<OldServer> servers, OldServers oldServers, CancellationToken cancellationToken)
    {
        var inUse = await new OldClusterClients(oldServers, time).MoveAsync(servers, cancellationToken);
        if (inUse.Count == 0)
            return;

        await Warn(TakeoverErrors.ClientsStayBehind.At(
            request.Target.Name, $"Some clients still send commands to {FormatNames(inUse)}, and get CLUSTERDOWN."));
    }

    private async Task HoldAsync(string statefulSet, CancellationToken cancellationToken)
    {
        try
        {
            await site.HoldAsync(statefulSet, cancellationToken);
        }
        catch (IOException failure)
        {
            await Warn(TakeoverErrors.OldServerMayReturn.At(
                request.Target.Name,
                $"The StatefulSet {statefulSet} couldn't be kept from starting pods: {failure.Message.TrimEnd('.')}."));
        }
    }

    private async Task FenceAgainAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        var access = await site.SourceAsync(cancellationToken);
        await using var oldServers = new OldServers(access, record.Fence);
        var pods = RemainingPods(record, access);
        var restarted = await oldServers.FindWritableAsync(pods, cancellationToken);
        if (restarted.Count == 0)
            return;

        var unreachable = await oldServers.CloseAsync(pods, cancellationToken);
        await Warn(TakeoverErrors.FenceRenewed.At(
            request.Target.Name, $"The old server {FormatNames(restarted)} had lost its fence, and has it again now.",
            remedy: "Copy these writes to this deployment before you remove the old servers. "
                + $"{DestructiveAdvice.EmptyServer(FormatNames(restarted), Evidence.None)}."));
        await MoveClusterClientsAsync(pods.Except(unreachable), oldServers, cancellationToken);
    }
}
