using System.Security.Cryptography;
using RedisInfra.Contract.Servers;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Takes over the keys and the clients of an existing Redis, the source, into a deployment, the target
/// (docs/how-to/take-over.md). Each method first reads how far earlier runs have come.
/// </summary>
public sealed class TakeoverRun(ITakeoverSite site, TakeoverRequest request, TimeProvider time)
{
    private const int MaxAttempts = 5;

    /// <summary>The time in which a failover should be over.</summary>
    private static readonly TimeSpan s_failoverTimeout = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <summary>The time for updating the record after a failure, which may be a cancellation.</summary>
    private static readonly TimeSpan s_recordTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The errors of servers that restart, fail over or move slots.</summary>
    private static readonly string[] s_temporaryErrors =
        ["MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN", "LOADING", "READONLY", "NOREPLICAS", "MASTERDOWN", "BUSY"];

    private readonly TakeoverRecovery _recovery = new(site, request, time);

    /// <summary>The time that the first attempt of an update waits for the source to become healthy.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(15);

    /// <summary>Receives the progress, many times a second.</summary>
    public Action<string> Report { get; init; } = _ => { };

    /// <summary>Receives problems that the user must know although the takeover continues.</summary>
    public Func<Diagnostic, Task> Warn { get => _recovery.Warn; init => _recovery.Warn = value; }

    /// <summary>Plans the takeover, and changes nothing.</summary>
    /// <param name="timeout">The time to wait until the source is healthy.</param>
    /// <returns>The plan; null if the switch to the target has already begun or finished.</returns>
    /// <exception cref="DiagnosticException">The source is unhealthy, or is the target itself.</exception>
    public async Task<TakeoverPlan?> PlanAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var record = await _recovery.ReadAsync(cancellationToken);
        if (record is { Stage: not TakeoverStage.Copying })
            return null;

        var observation = await ObserveAsync(record, timeout, cancellationToken);
        return observation.Plan;
    }

    /// <summary>Reads how far the takeover has come, and changes nothing.</summary>
    public async Task<TakeoverProgress> ReadProgressAsync(CancellationToken cancellationToken)
    {
        var record = await _recovery.ReadAsync(cancellationToken);
        var mayHaveOldServers = record?.Stage is TakeoverStage.Switched or TakeoverStage.RestartingSource;
        if (record is null || !mayHaveOldServers)
            return new(request, record, new());
        return new(request, record, await _recovery.Shutdown.ObserveAsync(record, cancellationToken));
    }

    /// <summary>Makes the source or the target writable again, if an earlier run has ended during the switch.</summary>
    /// <returns>A message for the user if a switch was finished; otherwise null.</returns>
    public async Task<string?> RecoverAsync(CancellationToken cancellationToken) =>
        (await _recovery.RunAsync(cancellationToken)).Message;

    /// <summary>
    /// Gives the takeover up: restores the source's settings, unless the switch has happened, and deletes the record.
    /// </summary>
    /// <exception cref="DiagnosticException">
    /// A switch or a rollback was interrupted, old pods are stopped, or a fence can't be lifted. The record stays.
    /// </exception>
    public Task ForgetAsync(CancellationToken cancellationToken) => _recovery.ForgetAsync(cancellationToken);

    /// <summary>Does all steps that are left. The copy starts again after a failover or a restart.</summary>
    /// <returns>A summary for the user; null if there was nothing to do.</returns>
    /// <exception cref="DiagnosticException">The takeover is refused, or has stopped.</exception>
    public async Task<string?> RunAsync(CancellationToken cancellationToken)
    {
        Urgency.Begin();
        for (var attempt = 1; ; attempt++)
        {
            var (record, message) = await _recovery.RunAsync(cancellationToken);
            if (record is { Stage: not TakeoverStage.Copying })
                return message;
            try
            {
                return await CopyAsync(record, attempt == 1 ? Timeout : s_failoverTimeout, cancellationToken);
            }
            catch (Exception failure)
                when (failure.IsRequestFailure() || failure is ChangedServersException or FormatException)
            {
                var mayRetry = failure is ChangedServersException or RedisConnectionException
                    || (failure is RedisErrorException error && s_temporaryErrors.Contains(error.Code));
                var why = FailureReason.From(failure);
                var stopped = TakeoverErrors.CopyStopped.At(
                    request.Target.Name, $"The copy of the keys of {request.Source} has stopped: {why.Text}.");
                if (!mayRetry || attempt == MaxAttempts)
                    throw new DiagnosticException([stopped, .. why.Findings]);
                await Warn(stopped with { Remedy = "The copy starts again.", Severity = Severity.Warning });
            }
        }
    }

    private async Task<(ServerAccess Access, Installation Source)> ReadSourceAsync(CancellationToken cancellationToken)
    {
        var access = await site.SourceAsync(cancellationToken);
        var seeds = ServerSeeds.From(request, access.Directory);
        return (access, await InstallationReader.ReadAsync(access, seeds, cancellationToken));
    }

    private async Task<Observation> ObserveAsync(
        TakeoverRecord? record, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var (access, source) = await WaitUntilHealthyAsync(
            ReadSourceAsync, problems => TakeoverPlanner.Unhealthy(request, problems), timeout, cancellationToken);
        var survey = await SourceSurveyor.ReadAsync(access, source, time, cancellationToken);
        var clients = await site.CheckClientsAsync(access, source, cancellationToken);
        var logins = await site.ReadLoginsAsync(cancellationToken);
        clients = await new LoginCheck(access, source, survey.Acl).AddToAsync(clients, logins, cancellationToken);
        var switched = clients.Census.LocalAliases.Select(alias => alias.Name).ToList();
        var stop = await _recovery.Shutdown.PlanAsync(access, source, switched, cancellationToken);
        clients = clients with
        {
            Notes = [.. clients.Notes, .. stop.Notes],
            Refusals = [.. clients.Refusals, .. stop.Refusals],
        };
        var plan = new TakeoverPlanner(request, source, survey).Plan(clients, record?.Fence);
        var (targetAccess, target) = await _recovery.ReadTargetAsync(cancellationToken);
        var sourceIds = source.Servers.Select(server => server.Id).ToHashSet();
        if (target.Servers.Any(server => sourceIds.Contains(server.Id)))
            throw new DiagnosticException(TakeoverPlanner.Unhealthy(request, ["it leads to this deployment itself"]));
        if (target.Keys > 0)
            plan = await PlanEmptyingAsync(plan, record, targetAccess, target, cancellationToken);
        return new(plan, access, source, survey, clients, stop.Workloads);
    }

    /// <summary>Adds to a plan what happens to the keys that the target already has.</summary>
    private async Task<TakeoverPlan> PlanEmptyingAsync(
        TakeoverPlan plan, TakeoverRecord? record, ServerAccess access, Installation installation,
        CancellationToken cancellationToken)
    {
        var keys = Amounts.Count(installation.Keys, "key");
        if (record is null)
            return WithRefusal(NotEmpty($"they have {keys}"));
        if (installation.Problems().Any())
            return WithWarning($"the servers have {keys}, which up only deletes if it finds that they are all copies");

        await using var target = new TargetServers(installation, time);
        await target.ConnectAsync(access, cancellationToken);
        if (await target.FindUnexpectedWritesAsync(record.TargetWrites, cancellationToken) is { } doubt)
            return WithRefusal(NotOnlyCopies(doubt));
        return WithWarning($"it first deletes {keys} that an unfinished copy left here");

        TakeoverPlan WithRefusal(Diagnostic refusal) => plan with { Refusals = [refusal, .. plan.Refusals] };

        TakeoverPlan WithWarning(string warning) => plan with { Warnings = [warning, .. plan.Warnings] };
    }

    private async Task<string> CopyAsync(TakeoverRecord? record, TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (record is { Old.Count: > 0 } && record.Source != request.Source)
            throw new DiagnosticException(_recovery.StillFenced(record));
        var observation = await ObserveAsync(record, timeout, cancellationToken);
        if (observation.Plan.Refusals.Count > 0)
            throw new DiagnosticException(observation.Plan.Refusals);
        var start = time.GetTimestamp();
        await using var target = await OpenTargetAsync(cancellationToken);
        // Check again, because a server of the target may have been unreachable when the plan was made.
        if (await target.HasDataAsync(isCopy: record is not null, cancellationToken))
            throw new DiagnosticException(NotEmpty("they have keys or functions"));
        var earlierWrites = record?.TargetWrites ?? [];
        await RefuseClientsAsync(target, earlierWrites, cancellationToken);

        // The random value of min-replicas-max-lag identifies this takeover's fence. If an earlier fence couldn't be
        // lifted, its value is reused, so that it is still recognized as ours.
        var fence = record is { Old.Count: > 0 }
            ? record.Fence
            : new WriteFence(WriteFence.Closed, RandomNumberGenerator.GetInt32(1_000, 1_000_000_000));
        record = new(request.Source, TakeoverStage.Copying, fence, record?.Old ?? [])
        {
            Proxies = observation.Clients.Proxies,
            PoolPorts = observation.Clients.PoolPorts,
            Workloads = observation.Workloads,
            TargetWrites = earlierWrites,
        };
        await site.WriteAsync(record, cancellationToken);
        await target.EmptyAsync(cancellationToken);
        if (!await target.StartCountingAsync(cancellationToken))
            throw new DiagnosticException(NotEmpty("a client has just written to them"));
        record = record with { TargetWrites = target.ExpectedWrites };
        await site.WriteAsync(record, cancellationToken);
        try
        {
            return await CopyAndSwitchAsync(record, observation, target, start, cancellationToken);
        }
        catch
        {
            await RecordOwnWritesAsync(record, target);
            throw;
        }
    }

    private async Task<string> CopyAndSwitchAsync(
        TakeoverRecord record, Observation observation, TargetServers target, long start,
        CancellationToken cancellationToken)
    {
        var source = observation.Source;
        await using var copy = new InstallationCopy(source, target, time);
        await copy.StartAsync(observation.Access, cancellationToken);
        await copy.CopyAllAsync(() => ReportCount("copied"), cancellationToken);
        var summary = $"copied {Amounts.Count(copy.ProcessedKeys, "key")} of {request.Source} in "
            + Amounts.Time(time.GetElapsedTime(start));
        if (copy.MisplacedKeys > 0)
            summary += $", but not {Amounts.Count(copy.MisplacedKeys, "key")} on shards where no client looks for them";

        // A live switch needs a source that reports changes, and that can be paused and fenced.
        var isLive = copy.IsTracking && !observation.Survey.BlockedForSwitch.Any();
        if (request.Rehearse || !isLive)
            await copy.CompareAsync(() => ReportCount("compared"), cancellationToken);
        if (!request.Rehearse)
        {
            var message = await SwitchAsync(record, source, target, copy, isLive, cancellationToken);
            return $"{summary}. {message}";
        }

        await target.CheckAndCountAsync(cancellationToken);
        await RefuseClientsAsync(target, target.ExpectedWrites, cancellationToken);
        await target.EmptyAsync(cancellationToken);
        await site.WriteAsync(record.Old.Count > 0 ? record : null, cancellationToken);
        return $"rehearsal: {summary}. None differs, and the copies are deleted again";

        void ReportCount(string verb) =>
            Report($"{verb} {Amounts.Count(copy.ProcessedKeys)} of {Amounts.Count(source.Keys, "key")}");
    }

    private async Task<string> SwitchAsync(
        TakeoverRecord record, Installation source, TargetServers target, InstallationCopy copy, bool isLive,
        CancellationToken cancellationToken)
    {
        Report("waiting until the keys are saved and replicated");
        await copy.WaitUntilDurableAsync(request.Target.ReplicasPerShard, Report, cancellationToken);
        await RefuseClientsAsync(target, target.ExpectedWrites, cancellationToken);
        record = record with { TargetWrites = target.ExpectedWrites };
        var (access, currentSource) = await ReadSourceAsync(cancellationToken);
        if (currentSource.Problems().Any() || !currentSource.HasMastersOf(source))
            throw new ChangedServersException("it has other masters now");
        Report("switching");
        await using var oldServers = new OldServers(access, record.Fence);
        var servers = await oldServers.ReadAsync(currentSource, cancellationToken);
        if (!isLive)
            servers = [.. servers.Select(server => server with { Settings = null })];
        record = record with { Old = record.IncludeStillFenced(servers) };
        record = await site.AddOldObjectsAsync(record, cancellationToken);
        var writeStop = new TakeoverSwitch(site, request, oldServers, copy, time);
        try
        {
            if (isLive)
                await writeStop.StopWritesAsync(currentSource, record, cancellationToken);
            else
                await writeStop.CheckStoppedAsync(cancellationToken);
            var keys = await oldServers.CountPersistentKeysAsync(currentSource, cancellationToken);
            record = record with { PersistentKeys = keys };
        }
        catch
        {
            await _recovery.LiftAsync(record, oldServers, CancellationToken.None);
            throw;
        }

        // Neither the source nor the target is writable for clients now, so even a cancelled run finishes the switch.
        var message = await _recovery.FinishAsync(
            record with { Stage = TakeoverStage.Switching }, oldServers, target, CancellationToken.None);
        if (!isLive)
            return message;
        var pause = time.GetElapsedTime(writeStop.PausedAt, _recovery.DisconnectedAt);
        return $"Writers waited {Amounts.Time(pause)}. {message}";
    }

    private async Task<TargetServers> OpenTargetAsync(CancellationToken cancellationToken)
    {
        var (access, installation) = await WaitUntilHealthyAsync(
            _recovery.ReadTargetAsync,
            problems => TakeoverErrors.CopyStopped.At(
                request.Target.Name, $"Not all new servers are ready for keys: {Amounts.Clauses(problems)}."),
            s_failoverTimeout, cancellationToken);
        var target = new TargetServers(installation, time);
        try
        {
            await target.ConnectAsync(access, cancellationToken);
            return target;
        }
        catch
        {
            await target.DisposeAsync();
            throw;
        }
    }

    private async Task<(ServerAccess, Installation)> WaitUntilHealthyAsync(
        Func<CancellationToken, Task<(ServerAccess, Installation)>> read, Func<List<string>, Diagnostic> refusal,
        TimeSpan timeout, CancellationToken cancellationToken)
    {
        var wait = new Wait("all servers to be healthy", timeout, s_pollInterval, time);
        while (true)
        {
            var (access, installation) = await read(cancellationToken);
            var problems = installation.Problems().ToList();
            if (problems.Count == 0)
                return (access, installation);
            if (!wait.IsExpired)
                Report($"waiting, because {problems[0]}");
            if (!await wait.TryPauseAsync(cancellationToken))
                throw new DiagnosticException(refusal(problems));
        }
    }

    /// <summary>
    /// Refuses to go on if clients use the target, or may have written to it. The target's own Service exists during
    /// the copy, and what clients write there would be lost.
    /// </summary>
    private async Task RefuseClientsAsync(
        TargetServers target, IReadOnlyList<WriteCounters> expected, CancellationToken cancellationToken)
    {
        var clients = await target.FindClientsAsync(cancellationToken);
        if (clients.Count > 0)
            throw new DiagnosticException(NotEmpty($"clients use them, from {Amounts.List(clients)}"));
        if (await target.FindUnexpectedWritesAsync(expected, cancellationToken) is { } doubt)
            throw new DiagnosticException(NotOnlyCopies(doubt));
    }

    /// <summary>
    /// Stores the counts of this attempt's writes, so that the next attempt doesn't mistake them for writes of clients.
    /// </summary>
    private async Task RecordOwnWritesAsync(TakeoverRecord record, TargetServers target)
    {
        using var deadline = new CancellationTokenSource(s_recordTimeout, time);
        try
        {
            // A record with another fence or another count of recoveries belongs to a newer run, and is left alone.
            var stored = await site.ReadAsync(deadline.Token);
            if (stored is not { Stage: TakeoverStage.Copying })
                return;
            if (stored.Fence == record.Fence && stored.Recoveries == record.Recoveries)
                await site.WriteAsync(stored with { TargetWrites = target.ExpectedWrites }, deadline.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || exception.IsRequestFailure())
        {
            // The next attempt then refuses to delete the keys, which is safe.
        }
    }

    private Diagnostic NotEmpty(string reason) => TakeoverErrors.TargetNotEmpty.At(
        request.Target.Name, $"A takeover needs servers without keys and clients, but {reason}.",
        remedy: "Take over into a new deployment, or stop the clients of this one. "
            + $"{DestructiveAdvice.EmptyServer("its masters", Evidence.None)}.");

    private Diagnostic NotOnlyCopies(string doubt) => TakeoverErrors.TargetNotEmpty.At(
        request.Target.Name, $"The keys on the new servers may not all be copies: {doubt}.",
        cause: "A takeover only deletes keys that its own copy has left there.",
        remedy: "The source still has all keys that were copied. "
            + $"{DestructiveAdvice.EmptyServer("the masters of this deployment", Evidence.None)}.");

    private sealed record Observation(
        TakeoverPlan Plan, ServerAccess Access, Installation Source, SourceSurvey Survey, ClientFindings Clients,
        IReadOnlyList<OldWorkload> Workloads);
}
