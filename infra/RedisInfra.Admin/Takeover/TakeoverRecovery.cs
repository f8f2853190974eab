using RedisInfra.Model.Errors;
using RedisInfra.Model.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Leaves exactly one side writable, whenever a run has ended: the source before the record of the switch, and the
/// target after it.
/// </summary>
internal sealed class TakeoverRecovery(ITakeoverSite site, TakeoverRequest request, TimeProvider time)
{
    private const string GoingBack = "docs/how-to/take-over.md#back-to-the-old-servers";

    /// <summary>kube-proxy applies changes once a second.</summary>
    private static readonly TimeSpan s_lateNodes = TimeSpan.FromSeconds(1.2);

    /// <summary>A client needs this time to connect again. Less made StackExchange.Redis slower.</summary>
    private static readonly TimeSpan s_betweenDisconnects = TimeSpan.FromMilliseconds(200);

    /// <summary>The time at which the clients of the source were disconnected.</summary>
    public long Closed { get; private set; }

    public Func<Diagnostic, Task> Warn { get; set; } = _ => Task.CompletedTask;

    public async Task<(ServerAccess Access, Installation Found)> TargetAsync(CancellationToken token)
    {
        var (access, seeds) = await site.TargetAsync(token);
        return (access, await InstallationReader.ReadAsync(access, seeds, token));
    }

    /// <exception cref="DiagnosticException">The deployment has taken over another source.</exception>
    public async Task<TakeoverRecord?> ReadAsync(CancellationToken token)
    {
        var record = await StoredAsync(token);
        if (record is null or { Stage: TakeoverStage.Copying } || record.Source == request.Source)
            return record;
        throw new DiagnosticException(TakeoverErrors.OtherSource.At(
            request.Target.Name,
            $"This deployment has already taken over {record.Source}, and takeOver now names {request.Source}."));
    }

    /// <returns>The record afterwards, and what is to tell about a switch that it has finished.</returns>
    public async Task<(TakeoverRecord? Record, string? Said)> RunAsync(CancellationToken token)
    {
        if (await ReadAsync(token) is not { } record)
            return (null, null);
        if (record is { Stage: not TakeoverStage.Switching, Old: [] })
            return (record, null);
        if (record.Stage == TakeoverStage.Done)
        {
            await FenceAgainAsync(record, token);
            return (record, null);
        }

        await using var old = new OldServers(await site.SourceAsync(token), record.Fence);
        if (record.Stage == TakeoverStage.Copying)
            return (await UndoAsync(record, old, token), null);
        if (await old.WritableAsync(record.Old, token) is [_, ..] writable)
        {
            throw new DiagnosticException(TakeoverErrors.BothSidesWritable.At(
                request.Target.Name, $"The switch was interrupted, and {Names(writable)} has lost its fence since."));
        }

        var (access, found) = await TargetAsync(token);
        await using var target = found.Problems().Any() ? null : new TargetServers(found, time);
        await (target?.ConnectAsync(access, token) ?? Task.CompletedTask);
        return (record with { Stage = TakeoverStage.Done }, await FinishAsync(record, old, target, token));
    }

    public async Task<TakeoverRecord> LiftAsync(TakeoverRecord record, OldServers old, CancellationToken token)
    {
        record = record with { Old = await old.LiftAsync(record.Old, token) };
        if (record.Old.Count > 0)
        {
            var stillFenced = TakeoverErrors.FenceNotLifted.At(
                request.Target.Name, $"The fence of {Names(record.Old)} couldn't be lifted, so writes may be refused.",
                remedy: $"Run up again, or send {Lifting(record.Old)} to these servers.");
            await Warn(stillFenced with { Severity = Severity.Warning });
        }

        await site.WriteAsync(record, token);
        return record;
    }

    /// <summary>Records the switch, and carries it out.</summary>
    public async Task<string> FinishAsync(
        TakeoverRecord record, OldServers old, TargetServers? target, CancellationToken token)
    {
        IReadOnlyList<OldServer> silent;
        try
        {
            await site.WriteAsync(record, token);
            await site.SwitchAsync(record, token);
            var noting = target?.NoteAsync(record.Source, token) ?? Task.CompletedTask;
            silent = await SendAwayAsync(record.Old, old, token);
            await noting;
            await Task.WhenAll(record.StatefulSets.Select(name => HoldAsync(name, token)));
            await MoveClusterClientsAsync(record.Old.Except(silent), old, token);
            await site.WriteAsync(record with { Stage = TakeoverStage.Done }, token);
        }
        catch (Exception failure)
        {
            throw new DiagnosticException(TakeoverErrors.SwitchInterrupted.At(
                request.Target.Name, $"The switch has stopped: {failure.Describe()}.",
                cause: "All keys are copied, and the old servers take no writes.",
                remedy: "Run up again now, because clients may be unable to write until then."));
        }

        if (silent.Count > 0)
        {
            await Warn(TakeoverErrors.OldServerMayReturn.At(
                request.Target.Name, $"{Names(silent)} is unreachable, so its clients couldn't be disconnected.",
                remedy: "Make sure that this server is stopped."));
        }

        return $"Clients now use this deployment. {record.Advice}{SlotsIn(record)}";
    }

    /// <summary>The old pods that take writes again after the switch, because they have restarted.</summary>
    public async Task<IReadOnlyList<OldServer>> RestartedAsync(TakeoverRecord record, CancellationToken token)
    {
        var access = await site.SourceAsync(token);
        await using var old = new OldServers(access, record.Fence);
        return await old.WritableAsync(StillThere(record, access), token);
    }

    public async Task ForgetAsync(CancellationToken token)
    {
        var record = await StoredAsync(token);
        var removed = $"The takeover of {record?.Source} is removed";
        // If the target is destroyed, only the source is left to write to. A silent server may come back.
        if (record?.Stage == TakeoverStage.Switching
            && (await TargetAsync(token)).Found is not { Servers: [], Unreachable: [] })
        {
            throw new DiagnosticException(TakeoverErrors.SwitchInterrupted.At(
                request.Target.Name, $"{removed}, and its switch was interrupted, so clients may be unable to write.",
                remedy: $"Declare takeOver again, and run up: it finishes the switch. Or go back: see {GoingBack}."));
        }

        if (record is { Stage: not TakeoverStage.Done })
        {
            await using var old = new OldServers(await site.SourceAsync(token), record.Fence);
            // If a fence stays, so does the record. It must not finish a switch to servers that were destroyed.
            var left = await UndoAsync(record with { Stage = TakeoverStage.Copying }, old, token);
            var remedy = record.Stage == TakeoverStage.Copying
                ? "The source has all keys. This deployment may lack some."
                : "The source lacks all that clients have written here. It may not serve yet: see "
                    + $"{GoingBack}.{SlotsIn(record)}";
            await Warn(TakeoverErrors.RemovedUnfinished.At(
                request.Target.Name, $"{removed}, although it hasn't finished.", remedy: remedy));
            if (left.Old.Count > 0)
                throw new DiagnosticException(StillFenced(left));
        }

        await site.WriteAsync(null, token);
    }

    /// <summary>The refusal to drop a record that is the only way to lift a fence.</summary>
    public Diagnostic StillFenced(TakeoverRecord record) => TakeoverErrors.FenceNotLifted.At(
        request.Target.Name,
        $"The takeover of {record.Source} is given up, and {Names(record.Old)} may still refuse writes, because the "
        + "fence couldn't be lifted.");

    /// <summary>The record. The target's servers have a note, too, so a lost or older record causes no copy.</summary>
    private async Task<TakeoverRecord?> StoredAsync(CancellationToken token)
    {
        var record = await site.ReadAsync(token);
        return record is null or { Stage: TakeoverStage.Copying }
            && (await TargetAsync(token)).Found.Servers.FirstOrDefault(server => server.Marker != "") is { } noted
            ? new(noted.Marker, TakeoverStage.Done, new(WriteFence.Closed, 1), []) : record;
    }

    /// <summary>The run that has set the fence may only hang. It must not record the switch afterwards.</summary>
    private async Task<TakeoverRecord> UndoAsync(TakeoverRecord record, OldServers old, CancellationToken token)
    {
        await site.WriteAsync(record = record with { Recoveries = record.Recoveries + 1 }, token);
        return await LiftAsync(record, old, token);
    }

    /// <summary>Nothing says that a host, or a pod of another workload, is still the old server.</summary>
    private static List<OldServer> StillThere(TakeoverRecord record, ServerAccess access) =>
        [.. record.Old.Where(one => one.Owner is not null && one.Owner == access.Directory.OwnerOf(one.Location))];

    /// <summary>Nothing else tells which slots the members of an old cluster have dropped.</summary>
    private static string SlotsIn(TakeoverRecord record) =>
        record.Old.Where(one => one.Slots is [_, ..]).Select(one => $"\n  {one.Location} {one.Slots}").ToList()
            is [_, ..] lines ? $"\nTo go back, you need the slots of the old masters:{string.Concat(lines)}" : "";

    private static string Lifting(IEnumerable<OldServer> servers)
    {
        var own = servers.Select(server => server.Settings).OfType<WriteFence>().FirstOrDefault() ?? WriteFence.None;
        return $"CONFIG SET {WriteFence.ReplicasSetting} {own.Replicas} and "
            + $"CONFIG SET {WriteFence.LagSetting} {own.Lag}";
    }

    private static string Names(IEnumerable<OldServer> servers) =>
        Amounts.List(servers.Select(server => $"{server.Location}"));

    /// <summary>See docs/explanation/takeover.md#clients-that-remember-servers.</summary>
    /// <returns>The servers that can't be asked.</returns>
    private async Task<List<OldServer>> SendAwayAsync(
        IReadOnlyList<OldServer> servers, OldServers old, CancellationToken token)
    {
        var hasSentinels = servers.Any(one => one.Watches is not null);
        var silent = await (hasSentinels ? old.CloseSentinelsAsync(servers, token) : old.CloseAsync(servers, token));
        for (Closed = time.GetTimestamp(); time.GetElapsedTime(Closed) < s_lateNodes;)
        {
            if (hasSentinels)
                silent.AddRange(await old.DisconnectWritersAsync(servers.Except(silent), token));
            await Task.Delay(s_betweenDisconnects, time, token);
        }

        // A node that is late with the new endpoints may have led a client to an old server again.
        return [.. silent, .. await old.CloseAsync([.. servers.Except(silent)], token)];
    }

    private async Task MoveClusterClientsAsync(
        IEnumerable<OldServer> servers, OldServers old, CancellationToken cancellationToken)
    {
        var inUse = await new OldClusterClients(old, time).MoveAsync(servers, cancellationToken);
        if (inUse.Count == 0)
            return;

        await Warn(TakeoverErrors.ClientsStayBehind.At(
            request.Target.Name, $"Some clients still send commands to {Names(inUse)}, and get CLUSTERDOWN."));
    }

    private async Task HoldAsync(string statefulSet, CancellationToken token)
    {
        try
        {
            await site.HoldAsync(statefulSet, token);
        }
        catch (IOException failure)
        {
            await Warn(TakeoverErrors.OldServerMayReturn.At(
                request.Target.Name,
                $"The StatefulSet {statefulSet} couldn't be kept from starting pods: {failure.Describe()}."));
        }
    }

    private async Task FenceAgainAsync(TakeoverRecord record, CancellationToken token)
    {
        var access = await site.SourceAsync(token);
        await using var old = new OldServers(access, record.Fence);
        if (await old.WritableAsync(StillThere(record, access), token) is not [_, ..] restarted)
            return;
        var unreachable = await old.CloseAsync(StillThere(record, access), token);
        await Warn(TakeoverErrors.FenceRenewed.At(
            request.Target.Name, $"The old server {Names(restarted)} had lost its fence, and has it again now.",
            remedy: "Copy these writes to this deployment before you remove the old servers. "
                + $"{DestructiveAdvice.EmptyServer(Names(restarted), Evidence.None)}."));
        await MoveClusterClientsAsync(StillThere(record, access).Except(unreachable), old, token);
    }
}
