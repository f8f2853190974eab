using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.Backups.BackupCommand;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// A restore. It only adds keys, so after any fault it simply copies the unfinished files again. A marker in the
/// masters says that this restore has begun there, so that it may continue beside keys.
/// See docs/adr/0029-restores.md.
/// </summary>
/// <param name="optionsOf">Says how to connect to a server.</param>
/// <param name="getHeadroom">Runs between the marker and the first key, to let the masters raise maxmemory.</param>
internal sealed class RestoreRun(
    BackupSettings settings, RestoreSource source, Func<BackupServer, RespConnectionOptions> optionsOf,
    Func<RestoreTarget, Task> getHeadroom)
{
    private const int MaxAttempts = 5;

    /// <summary>The interval doubles with each attempt. Waiting for unreachable masters isn't an attempt.</summary>
    private static readonly TimeSpan s_firstRetryInterval = TimeSpan.FromSeconds(1);

    private readonly string _origin = settings.Restore!.Flushed is [_, ..] flushed
        ? $"the AOF of {Amounts.List(flushed.Select(file => file.Name))}"
        : $"{settings.Place}: {source.Files.Backup?.Id ?? string.Join(", ", settings.Restore.Files)}";

    private readonly RestoreLibraries _libraries = new(settings);

    private readonly Wait _nextAttempt =
        new("the masters to answer", settings.Timeout, s_firstRetryInterval, TimeProvider.System);

    /// <summary>The result of the checks; null until they have passed, and nothing is written before that.</summary>
    private RestoreSurvey? _survey;

    private int _attempts;

    private bool MayHaveWritten => _survey is not null;

    private RestoreScope Scope => settings.Restore!.Scope;

    private string Marker => $"{_origin} {Scope.Describe()} {settings.Restore!.Run}".TrimEnd();

    /// <summary>Plans the restore, with the checks that need neither the files' contents nor the servers.</summary>
    public static async Task PlanAsync(BackupSettings settings, BackupStore store)
    {
        var files = await RestoreFiles.FindAsync(settings, store);
        var planner = new RestorePlanner(settings);
        await using var server = await TemporaryServer.ConnectAsync(settings.Restore!);
        var faults = await CheckAsync(settings, files, server);
        if (faults.Count > 0)
            throw new DiagnosticException(faults);

        var modules = (await server.ModulesAsync()).Select(module => module.Field("name").Text);
        var plan = files.Backup is { } backup
            ? planner.Plan(backup, files.Stored, modules)
            : planner.Plan([.. files.All.Select(file => file.Bytes)]);
        plan = settings.Restore!.Scope.Narrow(plan, settings, files.Backup?.Manifest);
        JobPod.Log.Write(LogLine.Done, Document.Write(plan));
    }

    /// <summary>What the files need according to their manifest, and the declared deployment lacks.</summary>
    public static async Task<List<Diagnostic>> CheckAsync(
        BackupSettings settings, RestoreFiles files, TemporaryServer server)
    {
        var supportsFieldExpiry = await RestoreTarget.SupportsFieldExpiryAsync(server.Keys);
        List<Diagnostic> faults = [.. new RestorePlanner(settings).Check(files.All, supportsFieldExpiry)];
        if (new RestoreRoom(settings, files.Backup?.Id, files.All).CheckDeclared() is { } lackOfMemory)
            faults.Add(lackOfMemory);
        return faults;
    }

    /// <summary>Restores files of the backup storage.</summary>
    public static Task RunAsync(BackupSettings settings, BackupStore store) =>
        RunAsync(settings, async server => new(await RestoreFiles.FindAsync(settings, store), server, store));

    /// <summary>Restores the AOFs from before a flush.</summary>
    public static Task UndoFlushAsync(BackupSettings settings) =>
        RunAsync(settings, async server => new(await FlushedFiles.PrepareAsync(settings, server), server, store: null));

    private static async Task RunAsync(BackupSettings settings, Func<TemporaryServer, Task<RestoreSource>> openSource)
    {
        RestoreRun? run = null;
        try
        {
            await using var server = await TemporaryServer.ConnectAsync(settings.Restore!);
            using var source = await openSource(server);
            run = new RestoreRun(
                settings, source, BackupConnection.OptionsForRestore, target => target.UntilHeadroomAsync());
            JobPod.Log.Write(LogLine.Done, await run.RepeatAsync());
        }
        catch (DiagnosticException failure) when (run is not { MayHaveWritten: true })
        {
            // This finding lets the backups of the servers go on.
            throw failure.With([.. failure.Diagnostics, SharedErrors.NothingRestored.At(settings.Deployment)]);
        }
    }

    /// <summary>Restores the files, in several attempts if necessary.</summary>
    /// <returns>A summary.</returns>
    public async Task<string> RepeatAsync()
    {
        var reportedReason = "";
        while (true)
        {
            try
            {
                await using var target = new RestoreTarget(settings, optionsOf);
                await target.ConnectAsync();
                return await AttemptAsync(target);
            }
            catch (Exception exception)
                when (exception is not DiagnosticException
                    && (Supervisor.IsExpected(exception) || exception is OperationCanceledException))
            {
                if (exception.Message != reportedReason)
                    JobPod.Log.Write("wait", exception.Message);
                reportedReason = exception.Message;

                var isFinal = exception is RedisErrorException { Code: "OOM" } || _attempts >= MaxAttempts;
                if (isFinal || !await _nextAttempt.TryPauseAsync(CancellationToken.None))
                {
                    throw new DiagnosticException(RestoreVerdict.Stopped(
                        settings.Deployment, exception.Message, "Check the servers and their memory with status",
                        MayHaveWritten));
                }
            }
        }
    }

    private async Task<string> AttemptAsync(RestoreTarget target)
    {
        try
        {
            var flushes = await target.CountFlushesAsync();
            var journal = await ReadJournalAsync(target);
            var survey = await BeginAsync(target, journal);
            await getHeadroom(target);
            await new RestoreCopy(Scope, source, target, survey, journal).RunAsync();
            JobPod.Log.Write("keep", "saving and replicating the keys");
            var masters = await ObserveAsync(target, survey, journal, flushes);
            var verdict = new RestoreVerdict(settings, survey.Room, masters);
            if (verdict.Failure() is { } failure)
                throw new DiagnosticException(failure);
            await target.DeleteMarkerAsync();
            var movedSlots = verdict.SummarizeMovedSlots(source.Files.All, target.AllMasters);
            return string.Join("; ", verdict.Summarize(_origin).Concat(movedSlots).Concat(_libraries.Summarize()));
        }
        finally
        {
            _attempts++;
            _nextAttempt.Interval *= 2;
            _nextAttempt.Renew();
        }
    }

    private async Task<RestoreJournal> ReadJournalAsync(RestoreTarget target)
    {
        var files = source.Files.All;
        var restore = RestoreProgress.Identify(settings, files, target.Masters.Select(master => master.Reading));
        var ring = source.Files.Backup?.Manifest!.Ring;
        List<int> needed = [.. Enumerable.Range(0, files.Count).Where(index => target.MayNeed(files[index], ring))];
        var journal = await RestoreJournal.ReadAsync(target, restore, needed, master => master.Restore == Marker);
        var left = journal.FilesLeft.Count;
        if (left < needed.Count)
            JobPod.Log.Write("continue", $"continuing with {left} of {Amounts.Count(needed.Count, "file")}");
        return journal;
    }

    /// <summary>Runs all checks, and only then writes the libraries of functions and the marker.</summary>
    private async Task<RestoreSurvey> BeginAsync(RestoreTarget target, RestoreJournal journal)
    {
        var masters = target.Masters.ConvertAll(master => master.Reading);
        if (_survey is null && RestoreVerdict.RefuseKeys(settings, masters, Marker) is { } refusal)
            throw new DiagnosticException(refusal);

        // Partly rebuilt keys of an earlier attempt are deleted first, because they may fill the memory.
        await target.DeleteUnfinishedAsync();

        // A file that seemed finished is left again if a master has lost its keys.
        if (_survey is null || !journal.FilesLeft.All(_survey.Files.ContainsKey))
        {
            var survey = new RestoreSurvey(settings, source, target);
            await survey.RunAsync(journal.FilesLeft);
            _survey = survey;
        }

        await _libraries.LoadAsync(target.Masters.Select(master => master.Server), _survey.Libraries);
        await journal.PrepareAsync([.. _survey.Files.Values.SelectMany(file => file.Databases).Distinct()]);
        // The marker only lets a later Job continue, so it may fail if an application has a function with its name.
        await target.SendAsync(ServerMarker.Restore.Write(Marker));
        await journal.BeginAsync();
        return _survey;
    }

    /// <summary>Waits for disks and replicas, deletes the records, and says what has become of each master.</summary>
    /// <param name="flushesBefore">The result of <see cref="RestoreTarget.CountFlushesAsync"/> at the start.</param>
    private static async Task<List<FilledMaster>> ObserveAsync(
        RestoreTarget target, RestoreSurvey survey, RestoreJournal journal, long[] flushesBefore)
    {
        var masters = await target.SettleAsync();
        // If keys are missing, the next run must copy all files.
        var lostRecords = await journal.DeleteAsync();
        var flushes = await target.CountFlushesAsync();
        return
        [
            .. masters.Select((after, i) => new FilledMaster(target.Masters[i].Reading, after, journal.CountsOf(i))
            {
                WasAsFull = survey.WereAsFull.ElementAtOrDefault(i),
                HasLostRecord = lostRecords[i],
                HasFlushed = flushes[i] != flushesBefore[i],
            }),
        ];
    }
}
