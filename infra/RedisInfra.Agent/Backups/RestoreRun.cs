using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>
/// A restore. It only adds keys, so after any fault it simply copies the unfinished files again. A marker in the
/// masters says that this restore has begun there, so that it may continue beside keys.
/// See docs/adr/0029-restores.md.
/// </summary>
internal sealed class RestoreRun(BackupSettings settings, RestoreSource source)
{
    private const int MaxAttempts = 5;

    /// <summary>The interval doubles with each attempt. Waiting for unreachable masters isn't an attempt.</summary>
    private static readonly TimeSpan s_firstRetryInterval = TimeSpan.FromSeconds(1);

    private readonly string _origin =
        $"{settings.Place}: {source.Files.Backup?.Id ?? BackupJson.Line(settings.Restore!.Files)}";

    private readonly RestoreLibraries _libraries = new(settings);

    private readonly Wait _nextAttempt =
        new("the masters to answer", settings.Timeout, s_firstRetryInterval, TimeProvider.System);

    private RestoreSurvey? _survey;
    private int _attempts;
    private bool _hasWritten;

    private RestoreScope Scope => settings.Restore!.Scope;

    private string Marker => $"{_origin} {Scope.Describe()} {settings.Restore!.Run}".TrimEnd();

    /// <summary>Plans the restore, with the checks that need neither the files' contents nor the servers.</summary>
    public static async Task PlanAsync(BackupSettings settings, BackupStore store)
    {
        var files = await RestoreFiles.FindAsync(settings, store);
        var planner = new RestorePlanner(settings);
        await using var server = await TemporaryServer.ConnectAsync(settings.Restore!);
        var faults = await CheckAsync(settings, files, server);
        if (settings.Restore!.Occupied is { } occupied)
            faults.AddRange(OccupiedServers.Compare(settings, occupied, files.All));
        if (faults.Count > 0)
            throw new DiagnosticException(faults);

        var modules = (await server.ModulesAsync()).Select(module => module.Field("name").Text);
        var plan = files.Backup is { } backup
            ? planner.Plan(backup, files.Stored, modules)
            : planner.Plan([.. files.All.Select(file => file.Bytes)]);
        plan = settings.Restore.Scope.Narrow(plan, settings, files.Backup?.Manifest);
        JobPod.Log.Write(LogLine.Done, BackupJson.Line(plan));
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

    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        RestoreRun? run = null;
        try
        {
            var files = await RestoreFiles.FindAsync(settings, store);
            await using var server = await TemporaryServer.ConnectAsync(settings.Restore!);
            using var source = new RestoreSource(files, server, store);
            run = new RestoreRun(settings, source);
            JobPod.Log.Write(LogLine.Done, await run.RepeatAsync());
        }
        catch (DiagnosticException failure) when (run is not { _hasWritten: true })
        {
            // This finding lets the backups of the servers go on.
            throw failure.With([.. failure.Diagnostics, BackupErrors.NothingRestored.At(settings.Deployment)]);
        }
    }

    /// <summary>
    /// Restores downloaded files into the servers of the settings. A test restore calls this for one file after
    /// another, each time with the same temporary server and an emptied test server as the only master.
    /// </summary>
    /// <returns>A summary.</returns>
    public static async Task<string> RestoreAsync(BackupSettings settings, RestoreFiles files, TemporaryServer server)
    {
        using var source = new RestoreSource(files, server, store: null);
        return await new RestoreRun(settings, source).RepeatAsync();
    }

    private async Task<string> RepeatAsync()
    {
        var reportedReason = "";
        while (true)
        {
            try
            {
                await using var target = new RestoreTarget(settings);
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
                    throw Unfinished(exception.Message, "Check the servers and their memory with status");
            }
        }
    }

    private async Task<string> AttemptAsync(RestoreTarget target)
    {
        try
        {
            var journal = await ReadJournalAsync(target);
            var survey = await BeginAsync(target, journal);
            await target.UntilHeadroomAsync();
            await new RestoreCopy(Scope, source, target, survey, journal).RunAsync();
            JobPod.Log.Write("keep", "waiting for disks and replicas");
            var masters = await target.SettleAsync();
            // If keys are missing, the next run must copy all files.
            var wasEmptied = !await journal.DeleteAsync();
            var summary = Verify(target, journal.Counts, masters, wasEmptied);
            // An application may have deleted the marker.
            await target.SendAsync(ServerMarker.Restore.Delete);
            return summary;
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
        if (_survey is null)
            RefuseKeysOfOthers([.. target.Masters.Select(master => master.Reading)]);

        // A file that seemed finished is left again if a master has lost its keys.
        if (_survey is null || !journal.FilesLeft.All(_survey.Files.ContainsKey))
        {
            var survey = new RestoreSurvey(settings, source, target);
            await survey.RunAsync(journal.FilesLeft);
            _survey = survey;
        }

        // Partly rebuilt keys of an earlier attempt are deleted first, because they may fill the memory.
        await target.DeleteUnfinishedAsync();
        await _libraries.LoadAsync(target.Masters.Select(master => master.Server), _survey.Libraries);
        await journal.PrepareAsync([.. _survey.Files.Values.SelectMany(file => file.Databases).Distinct()]);
        // The marker only lets a later Job continue, so it may fail if an application has a function with its name.
        await target.SendAsync(ServerMarker.Restore.Write(Marker));
        _hasWritten = true;
        await journal.BeginAsync();
        return _survey;
    }

    /// <summary>Refuses masters with keys, unless the restore is partial, or has found them empty before.</summary>
    private void RefuseKeysOfOthers(List<ServerReading> masters)
    {
        var keys = masters.Sum(master => master.Info.KeyCount);
        if (keys == 0 || Scope.IsPartial() || masters.Any(master => master.Restore == Marker))
            return;

        var found = masters.ConvertAll(master => ShardKeys.From(master.Server.Shard, master.Info));
        throw new DiagnosticException(
        [
            OccupiedServers.Refusal(settings.Deployment, $"they have {Amounts.Count(keys, "key")}"),
            .. OccupiedServers.Compare(settings, found, source.Files.All),
        ]);
    }

    /// <summary>
    /// Checks that no key is missing, and returns a summary. Keys that expire can't be counted, and neither can hashes
    /// with fields that expire.
    /// </summary>
    private string Verify(
        RestoreTarget target, IReadOnlyList<KeyCounts> counts, List<ServerReading> masters, bool wasEmptied)
    {
        var evicted = masters.Sum(Evicted) - target.Masters.Sum(master => Evicted(master.Reading));
        if (_survey!.Room.CheckResult(masters, evicted) is { } eviction)
            throw new DiagnosticException(eviction);
        // A server may also have evicted the record of the progress.
        if (wasEmptied && evicted == 0)
            throw Unfinished("a database was emptied meanwhile", "Stop clients that delete keys");
        var expectedKeys = counts.Sum(count => count.Persistent);
        var persistentKeys = masters.Sum(master => master.Info.PersistentKeyCount);
        var missing = expectedKeys - persistentKeys - evicted;
        // Clients keep working during a partial restore, and a key that they delete must not come back once more.
        if (missing > 0 && !Scope.IsPartial())
        {
            throw Unfinished(
                $"the servers lack {Amounts.Count(missing, "key")}",
                "Stop clients that delete keys, and check that no two files have the same key");
        }

        var added = counts.Sum(count => count.Added);
        var existing = counts.Sum(count => count.Existing);
        var expired = counts.Sum(count => count.Expired);
        var misplaced = counts.Sum(count => count.Misplaced);
        List<string> summary = [$"restored {Amounts.Count(added + existing, "key")} from {_origin}"];
        if (existing > 0)
            summary.Add($"the servers already had {Amounts.Count(existing)} of them, which were kept");
        if (missing > 0)
            summary.Add($"clients have deleted at least {Amounts.Count(missing)} of them since, or have set a TTL");
        if (expired > 0)
            summary.Add($"{Amounts.Count(expired)} more had expired");
        if (misplaced > 0)
            summary.Add($"{Amounts.Count(misplaced)} more were left out: their shard didn't serve them");
        summary.AddRange(_survey.Room.Summarize(masters, evicted));
        return string.Join("; ", summary.Concat(_libraries.Summary));

        static long Evicted(ServerReading master) => master.Info.Number("evicted_keys");
    }

    private DiagnosticException Unfinished(string why, string remedy)
    {
        var state = _hasWritten ? " The keys that were written so far stay." : "";
        return new(BackupErrors.RestoreStopped.At(
            settings.Deployment, $"The restore has stopped: {why.TrimEnd('.')}.{state}",
            remedy: $"{remedy}. Running up again continues."));
    }
}
