using System.Security.Cryptography;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Servers;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Takeover;

/// <summary>
/// Takes over the keys and the clients of an installation (docs/explanation/takeover.md). Each method first reads how
/// far earlier runs have come.
/// </summary>
public sealed class TakeoverRun(ITakeoverSite site, TakeoverRequest request, TimeProvider time)
{
    private const int MostCopies = 5;

    /// <summary>The time in which a failover should be over.</summary>
    private static readonly TimeSpan s_healthy = TimeSpan.FromMinutes(2), s_poll = TimeSpan.FromSeconds(1);

    /// <summary>The time for updating the record after a failure, which may be a cancellation.</summary>
    private static readonly TimeSpan s_recordTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The errors of servers that restart, fail over or move slots.</summary>
    private static readonly string[] s_temporaryErrors =
        ["MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN", "LOADING", "READONLY", "NOREPLICAS", "MASTERDOWN", "BUSY"];

    private readonly TakeoverRecovery _recovery = new(site, request, time);

    /// <summary>The time for which an update waits at first until the source is healthy.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(15);

    /// <summary>Receives what it is doing, many times a second.</summary>
    public Action<string> Report { get; init; } = _ => { };

    /// <summary>Receives what the user must know although it goes on.</summary>
    public Func<Diagnostic, Task> Warn { get => _recovery.Warn; init => _recovery.Warn = value; }

    /// <summary>Plans it, and changes nothing.</summary>
    /// <param name="patience">The time for which it waits until the source is healthy.</param>
    /// <param name="token">Cancels it.</param>
    /// <returns>Null if the switch has happened.</returns>
    /// <exception cref="DiagnosticException">The source or the target isn't fit to be planned for.</exception>
    public async Task<TakeoverPlan?> PlanAsync(TimeSpan patience, CancellationToken token)
    {
        var record = await _recovery.ReadAsync(token);
        return record is { Stage: not TakeoverStage.Copying } ? null
            : (await LookAsync(record, patience, token)).Plan;
    }

    /// <summary>Whether <see cref="RunAsync"/> has anything to do.</summary>
    public async Task<bool> HasWorkAsync(CancellationToken token) =>
        await _recovery.ReadAsync(token) is not { Stage: TakeoverStage.Done } record
        || (await _recovery.RestartedAsync(record, token)).Count > 0;

    /// <summary>Gives clients a side to write to, if an earlier run has ended during the switch.</summary>
    /// <returns>What is left to tell, if it has finished a switch.</returns>
    public async Task<string?> RecoverAsync(CancellationToken token) => (await _recovery.RunAsync(token)).Said;

    /// <summary>Leaves the source as it was, unless the switch has happened, and deletes the record.</summary>
    /// <exception cref="DiagnosticException">
    /// The switch was interrupted, and the target still exists; or a fence can't be lifted. The record stays.
    /// </exception>
    public Task ForgetAsync(CancellationToken token) => _recovery.ForgetAsync(token);

    /// <summary>Does all that is left.</summary>
    /// <returns>What it has done; null if nothing.</returns>
    /// <exception cref="DiagnosticException">It is refused, or has stopped.</exception>
    public async Task<string?> RunAsync(CancellationToken token)
    {
        for (var attempt = 1; ; attempt++)
        {
            var (record, said) = await _recovery.RunAsync(token);
            if (record is { Stage: TakeoverStage.Done })
                return said;
            try
            {
                return await CopyAsync(record, attempt == 1 ? Timeout : s_healthy, token);
            }
            catch (Exception failure)
                when (failure.IsRequestFailure() || failure is ChangedServersException or FormatException)
            {
                var mayRetry = failure is ChangedServersException or RedisConnectionException
                    || (failure is RedisErrorException error && s_temporaryErrors.Contains(error.Code));
                var stopped = TakeoverErrors.CopyStopped.At(
                    request.Target.Name,
                    $"The copy of the keys of {request.Source} has stopped: {failure.Describe()}.");
                if (!mayRetry || attempt == MostCopies)
                    throw new DiagnosticException(stopped);
                await Warn(stopped with { Remedy = "The copy starts again.", Severity = Severity.Warning });
            }
        }
    }

    private async Task<(ServerAccess Access, Installation Found)> SourceAsync(CancellationToken token)
    {
        var access = await site.SourceAsync(token);
        return (access, await InstallationReader.ReadAsync(access, ServerSeeds.From(request, access.Directory), token));
    }

    private async Task<Look> LookAsync(TakeoverRecord? record, TimeSpan patience, CancellationToken token)
    {
        var (access, source) = await HealthyAsync(
            SourceAsync, problems => TakeoverPlanner.Unhealthy(request, problems), patience, token);
        var survey = await SourceSurveyor.ReadAsync(access, source, time, token);
        var clients = await site.CheckClientsAsync(access, source, token);
        var plan = new TakeoverPlanner(request, source, survey).Plan(clients, record?.Fence);
        var (targetAccess, target) = await _recovery.TargetAsync(token);
        if (target.Servers.IntersectBy(source.Servers.Select(server => server.Id), server => server.Id).Any())
            throw new DiagnosticException(TakeoverPlanner.Unhealthy(request, ["it leads to this deployment itself"]));
        if (target.Keys > 0)
            plan = await PlanEmptyingAsync(plan, record, targetAccess, target, token);
        return new(plan, access, source, survey, clients);
    }

    /// <summary>Adds to a plan what happens to the keys that the target already has.</summary>
    private async Task<TakeoverPlan> PlanEmptyingAsync(
        TakeoverPlan plan, TakeoverRecord? record, ServerAccess access, Installation found, CancellationToken token)
    {
        var keys = Amounts.Count(found.Keys, "key");
        if (record is null)
            return WithRefusal(NotEmpty($"they have {keys}"));
        if (found.Problems().Any())
            return WithWarning($"the servers have {keys}, which up only deletes if it finds that they are all copies");

        await using var target = new TargetServers(found, time);
        await target.ConnectAsync(access, token);
        if (await target.FindDoubtAsync(record.TargetWrites, token) is { } doubt)
            return WithRefusal(NotOnlyCopies(doubt));
        return WithWarning($"it first deletes {keys} that an unfinished copy left here");

        TakeoverPlan WithRefusal(Diagnostic refusal) => plan with { Refusals = [refusal, .. plan.Refusals] };

        TakeoverPlan WithWarning(string warning) => plan with { Warnings = [warning, .. plan.Warnings] };
    }

    private async Task<string> CopyAsync(TakeoverRecord? record, TimeSpan patience, CancellationToken token)
    {
        if (record is { Old: [_, ..] } && record.Source != request.Source)
            throw new DiagnosticException(_recovery.StillFenced(record));
        var look = await LookAsync(record, patience, token);
        if (look.Plan.Refusals.Count > 0)
            throw new DiagnosticException(look.Plan.Refusals);
        var start = time.GetTimestamp();
        await using var target = await OpenTargetAsync(token);
        // A server may have been silent when the plan was made.
        if (await target.HasDataAsync(isCopy: record is not null, token))
            throw new DiagnosticException(NotEmpty("they have keys or functions"));
        var earlierWrites = record?.TargetWrites ?? [];
        await RefuseClientsAsync(target, earlierWrites, token);
        var fence = record is { Old: [_, ..] } ? record.Fence
            : new(WriteFence.Closed, RandomNumberGenerator.GetInt32(1_000, 1_000_000_000));
        record = new(request.Source, TakeoverStage.Copying, fence, record?.Old ?? [])
        {
            Advice = look.Clients.Advice,
            Proxies = look.Clients.Proxies,
            StatefulSets = look.Clients.StatefulSets,
            TargetWrites = earlierWrites,
        };
        await site.WriteAsync(record, token);
        await target.EmptyAsync(token);
        if (!await target.StartCountingAsync(token))
            throw new DiagnosticException(NotEmpty("a client has just written to them"));
        record = record with { TargetWrites = target.ExpectedWrites };
        await site.WriteAsync(record, token);
        try
        {
            return await CopyAndSwitchAsync(record, look, target, start, token);
        }
        catch
        {
            await RecordOwnWritesAsync(record, target);
            throw;
        }
    }

    private async Task<string> CopyAndSwitchAsync(
        TakeoverRecord record, Look look, TargetServers target, long start, CancellationToken token)
    {
        var source = look.Source;
        await using var copy = new InstallationCopy(source, target, time);
        await copy.StartAsync(look.Access, token);
        await copy.CopyAllAsync(() => Count("copied"), token);
        var done = $"copied {Amounts.Count(copy.Listed, "key")} of {request.Source} in "
            + Amounts.Time(time.GetElapsedTime(start)) + (copy.MisplacedKeys == 0 ? ""
                : $", but not {Amounts.Count(copy.MisplacedKeys, "key")} on shards where no client looks for them");
        var isLive = copy.IsFollowing && !look.Survey.BlockedForSwitch.Any();
        if (request.Rehearse || !isLive)
            await copy.CompareAsync(() => Count("compared"), token);
        if (!request.Rehearse)
            return $"{done}. {await SwitchAsync(record, source, target, copy, isLive, token)}";
        await target.CheckAsync(token);
        await RefuseClientsAsync(target, target.ExpectedWrites, token);
        await target.EmptyAsync(token);
        await site.WriteAsync(record.Old.Count > 0 ? record : null, token);
        return $"rehearsal: {done}. None differs, and the copies are deleted again";

        void Count(string verb) =>
            Report($"{verb} {Amounts.Count(copy.Listed)} of {Amounts.Count(source.Keys, "key")}");
    }

    private async Task<string> SwitchAsync(
        TakeoverRecord record, Installation source, TargetServers target, InstallationCopy copy, bool isLive,
        CancellationToken token)
    {
        Report("waiting until the keys are saved and replicated");
        await copy.KeepAsync(request.Target.ReplicasPerShard, Report, token);
        await RefuseClientsAsync(target, target.ExpectedWrites, token);
        record = record with { TargetWrites = target.ExpectedWrites };
        var (access, now) = await SourceAsync(token);
        if (now.Problems().Any() || !now.HasMastersOf(source))
            throw new ChangedServersException("it has other masters now");
        Report("switching");
        await using var old = new OldServers(access, record.Fence);
        var servers = await old.ReadAsync(now, token);
        if (!isLive)
            servers = [.. servers.Select(server => server with { Settings = null })];
        record = record with { Old = record.IncludeStillFenced(servers) };
        var stop = new TakeoverSwitch(site, request, old, copy, time);
        try
        {
            await (isLive ? stop.StopWritesAsync(now, record, token) : stop.CheckStoppedAsync(token));
        }
        catch
        {
            await _recovery.LiftAsync(record, old, CancellationToken.None);
            throw;
        }

        // Nobody can write now, so a cancelled run goes on until somebody can.
        var said = await _recovery.FinishAsync(
            record with { Stage = TakeoverStage.Switching }, old, target, CancellationToken.None);
        return isLive ? $"Writers waited {Amounts.Time(time.GetElapsedTime(stop.Paused, _recovery.Closed))}. {said}"
            : said;
    }

    private async Task<TargetServers> OpenTargetAsync(CancellationToken token)
    {
        var (access, found) = await HealthyAsync(
            _recovery.TargetAsync,
            problems => TakeoverErrors.CopyStopped.At(
                request.Target.Name, $"Not all new servers are ready for keys: {string.Join("; ", problems)}."),
            s_healthy, token);
        var target = new TargetServers(found, time);
        try
        {
            await target.ConnectAsync(access, token);
            return target;
        }
        catch
        {
            await target.DisposeAsync();
            throw;
        }
    }

    private async Task<(ServerAccess, Installation)> HealthyAsync(
        Func<CancellationToken, Task<(ServerAccess, Installation)>> read, Func<List<string>, Diagnostic> refusal,
        TimeSpan patience, CancellationToken token)
    {
        var wait = new Wait("all servers to be healthy", patience, s_poll, time);
        while (true)
        {
            var (access, found) = await read(token);
            if (found.Problems().ToList() is not [var first, ..] problems)
                return (access, found);
            if (!wait.IsExpired)
                Report($"waiting, because {first}");
            if (!await wait.TryPauseAsync(token))
                throw new DiagnosticException(refusal(problems));
        }
    }

    /// <summary>The target's own Service exists during the copy, and what clients write there would be lost.</summary>
    private async Task RefuseClientsAsync(
        TargetServers target, IReadOnlyList<WriteCounters> expected, CancellationToken token)
    {
        if (await target.ClientsAsync(token) is [_, ..] clients)
            throw new DiagnosticException(NotEmpty($"clients use them, from {Amounts.List(clients)}"));
        if (await target.FindDoubtAsync(expected, token) is { } doubt)
            throw new DiagnosticException(NotOnlyCopies(doubt));
    }

    /// <summary>Lets the next attempt tell the commands with which this one has rebuilt keys from a client's.</summary>
    private async Task RecordOwnWritesAsync(TakeoverRecord own, TargetServers target)
    {
        using var deadline = new CancellationTokenSource(s_recordTimeout, time);
        try
        {
            // A record with another fence or another recovery belongs to a newer run.
            var stored = await site.ReadAsync(deadline.Token);
            var isOwn = stored?.Fence == own.Fence && stored.Recoveries == own.Recoveries;
            if (isOwn && stored!.Stage == TakeoverStage.Copying)
                await site.WriteAsync(stored with { TargetWrites = target.ExpectedWrites }, deadline.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException || exception.IsRequestFailure())
        {
            // The next attempt then refuses to delete the keys, which is safe.
        }
    }

    private Diagnostic NotEmpty(string why) => TakeoverErrors.TargetNotEmpty.At(
        request.Target.Name, $"A takeover needs servers without keys and clients, but {why}.",
        remedy: "Take over into a new deployment, or stop the clients of this one. "
            + $"{DestructiveAdvice.EmptyServer("its masters", Evidence.None)}.");

    private Diagnostic NotOnlyCopies(string doubt) => TakeoverErrors.TargetNotEmpty.At(
        request.Target.Name, $"The keys on the new servers may not all be copies: {doubt}.",
        cause: "A takeover only deletes keys that its own copy has left there.",
        remedy: "The source still has all keys that were copied. "
            + $"{DestructiveAdvice.EmptyServer("the masters of this deployment", Evidence.None)}.");

    private sealed record Look(
        TakeoverPlan Plan, ServerAccess Access, Installation Source, SourceSurvey Survey, ClientFindings Clients);
}
