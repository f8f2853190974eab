using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Stops the old pods after the switch, and does so again if Helm or somebody else has brought them back.
/// See docs/runbooks/takeover.md#the-old-pods.
/// </summary>
internal sealed class SourceShutdown(
    ITakeoverSite site, TakeoverRequest request, TimeProvider time, Func<Diagnostic, Task> warn)
{
    /// <summary>Finds the workloads to stop, and checks that Kubernetes allows that. It changes nothing.</summary>
    /// <param name="switched">The names of the aliases in the source's namespace.</param>
    public async Task<(List<OldWorkload> Workloads, List<string> Notes, List<Diagnostic> Refusals)> PlanAsync(
        ServerAccess access, Installation source, IReadOnlyList<string> switched, CancellationToken cancellationToken)
    {
        await using var oldServers = new OldServers(access, WriteFence.None);
        var servers = await oldServers.ReadAsync(source, cancellationToken);
        var planner = new StopPlanner(source, servers, access.Directory, switched);
        List<OldWorkload> workloads = [];
        List<Diagnostic> refusals = [];
        foreach (var workload in planner.Plan())
        {
            try
            {
                await site.CheckStopAsync(workload, cancellationToken);
                workloads.Add(workload);
            }
            catch (DiagnosticException refusal)
            {
                refusals.AddRange(refusal.Diagnostics);
            }
        }

        return (workloads, [.. planner.Notes()], refusals);
    }

    /// <summary>Lets the old servers save their keys, and stops the old workloads. A failure is a warning.</summary>
    /// <param name="running">The old servers that run. They must be fenced.</param>
    /// <returns>The record, in which a workload keeps running if a master couldn't save its keys.</returns>
    public async Task<TakeoverRecord> StopAsync(
        TakeoverRecord record, IEnumerable<OldServer> running, OldServers oldServers,
        CancellationToken cancellationToken)
    {
        return record with { Workloads = await Task.WhenAll(record.Workloads.Select(StopWorkloadAsync)) };

        async Task<OldWorkload> StopWorkloadAsync(OldWorkload workload)
        {
            var servers = running.Where(server => server.Workload == workload.Name).ToList();
            var unsaved = workload.KeepsRunning
                ? []
                : await oldServers.PrepareStopAsync(servers, time, cancellationToken);
            var unsavedMasters = unsaved.Where(server => server.IsMaster).ToList();
            if (unsavedMasters.Count > 0)
            {
                await WarnAsync(
                    workload, $"{OldServer.Names(unsavedMasters)} couldn't save its keys",
                    remedy: "Its servers stay fenced. Remove the old installation soon.");
                workload = workload with { KeepsRunning = true };
            }

            try
            {
                await site.StopAsync(workload, cancellationToken);
            }
            catch (IOException failure)
            {
                await WarnAsync(workload, failure.Message.TrimEnd('.'));
            }

            return workload;
        }
    }

    public async Task<SourceState> ObserveAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        var pods = new OldPods(record, await site.SourcePodsAsync(cancellationToken));
        var drifts = await site.FindDriftAsync(record, cancellationToken);
        var remaining = await site.FindExistingAsync(record.OldObjects, cancellationToken);
        var state = new SourceState
        {
            Remaining = [.. remaining.Select(item => $"{item.Kind} {item.Name}")],
            NotStopped = [.. pods.NotStopped.Select(pod => pod.Name)],
            HasRemovedPods = pods.Removed.Any(),
            Services = [.. drifts.Select(pods.IncludeRemovedPods)],
        };

        // The Secret with the source's certificates may be gone together with its servers.
        if (pods.RunningServers.Count == 0)
            return state;

        await using var oldServers = new OldServers(await site.SourceAsync(cancellationToken), record.Fence);
        var (writable, unreachable) = await oldServers.FindWritableAsync(pods.RunningServers, cancellationToken);
        return state with
        {
            Writable = [.. writable.Select(server => server.Location)],
            Unreachable = [.. unreachable.Select(server => server.Location)],
        };
    }

    /// <summary>Makes the old pods and the switched Services what the switch has left.</summary>
    /// <exception cref="DiagnosticException">Clients may have written to other servers through a Service.</exception>
    public async Task RepairAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        var state = await ObserveAsync(record, cancellationToken);
        state.RequireConsent(request);
        if (state.MayHaveNewWrites)
        {
            record = record with { WasWritableAgain = true };
            await site.WriteAsync(record, cancellationToken);
        }

        if (state.Services.Count > 0)
        {
            await site.RouteAsync(record, ClientRoute.Target, cancellationToken);

            // Whoever has replaced a Service may have replaced the workloads, too, and so removed their gates.
            foreach (var workload in record.Workloads)
                await site.GateAsync(workload, cancellationToken);
        }

        if (!state.HasReturned)
            return;

        if (state.Writable.Count > 0)
        {
            var names = Amounts.List(state.Writable.Select(server => $"{server}"));
            await warn(TakeoverErrors.FenceRenewed.At(
                request.Target.Name, $"The old server {names} had lost its fence, and is fenced again."));
        }

        await site.WriteAsync(await CloseAndStopAsync(record, cancellationToken), cancellationToken);
    }

    /// <summary>Fences the old servers that run, disconnects their clients, and stops the old workloads.</summary>
    /// <inheritdoc cref="StopAsync" path="/returns"/>
    public async Task<TakeoverRecord> CloseAndStopAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        var access = await site.SourceAsync(cancellationToken);
        await using var oldServers = new OldServers(access, record.Fence);
        var running = new OldPods(record, access.Directory).RunningServers;
        var unreachable = await new ClientDisconnector(oldServers, request, time, warn)
            .RunAsync(running, cancellationToken);
        return await StopAsync(record, running.Except(unreachable), oldServers, cancellationToken);
    }

    private Task WarnAsync(OldWorkload workload, string reason, string? remedy = null) =>
        warn(TakeoverErrors.OldServerMayReturn.At(
            request.Target.Name, $"The {workload} isn't stopped: {reason}.", remedy: remedy));
}
