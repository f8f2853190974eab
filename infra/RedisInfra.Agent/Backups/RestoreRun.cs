using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>
/// A restore. It only adds keys, so after any fault it simply copies all files again. A marker in the masters says
/// that they were empty when the restore began. See docs/adr/0029-restores.md.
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
            await files.DownloadAsync(store);
            await using var server = await TemporaryServer.ConnectAsync(settings.Restore!);
            run = new RestoreRun(settings, new RestoreSource(files, server));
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
    public static Task<string> RestoreAsync(BackupSettings settings, RestoreFiles files, TemporaryServer server) =>
        new RestoreRun(settings, new RestoreSource(files, server)).RepeatAsync();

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
                when (Supervisor.IsExpected(exception) || exception is OperationCanceledException)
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
            var survey = await BeginAsync(target);
            await target.UntilHeadroomAsync();
            await CopyAsync(target, survey);
            JobPod.Log.Write("keep", "waiting for disks and replicas");
            var summary = Verify(target, survey, await target.SettleAsync());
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

    /// <summary>Runs all checks, and only then writes the libraries of functions and the marker.</summary>
    private async Task<RestoreSurvey> BeginAsync(RestoreTarget target)
    {
        if (_survey is null)
        {
            RefuseKeysOfOthers([.. target.Masters.Select(master => master.Reading)]);
            var survey = new RestoreSurvey(settings, source, target);
            await survey.RunAsync();
            _survey = survey;
        }

        // Partly rebuilt keys of an earlier attempt are deleted first, because they may fill the memory.
        await target.DeleteUnfinishedAsync();
        await _libraries.LoadAsync(target.Masters.Select(master => master.Server), _survey.Libraries);
        // The marker only lets a later Job continue, so it may fail if an application has a function with its name.
        await target.SendAsync(ServerMarker.Restore.Write(Marker));
        _hasWritten = true;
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
    /// Copies the keys of all files. The last file comes first, because the survey has left it loaded.
    /// </summary>
    private async Task CopyAsync(RestoreTarget target, RestoreSurvey survey)
    {
        var copiedKeys = 0L;
        var reportedPercent = -1L;
        foreach (var (index, file) in survey.Files.Index().Reverse())
        {
            await source.LoadAsync(index);
            var copier = source.CopierOf(file, target);
            foreach (var select in file.Databases.Select(database => RespCommand.FromWords("SELECT", database)))
            {
                await Task.WhenAll(source.Server.ExecuteAsync(select, default), target.ExecuteAsync(select));
                await copier.EachPartAsync(
                    async (part, cancellationToken) =>
                    {
                        var isOfAnotherShard = part.Owner == target.Masters.Count;
                        if (isOfAnotherShard)
                            return;
                        await target.Masters[part.Owner].Writer.AddAsync(
                            source.Server, copier, part, cancellationToken);
                        copiedKeys += part.Keys.Count;
                        ReportProgress();
                    },
                    default);
            }
        }

        void ReportProgress()
        {
            var percent = 100 * copiedKeys / Math.Max(1, survey.Keys);
            if (percent != reportedPercent)
                JobPod.Log.Write("copy", $"restoring {Amounts.Count(survey.Keys, "key")}: {percent} %");
            reportedPercent = percent;
        }
    }

    /// <summary>
    /// Checks that no key is missing, and returns a summary. Keys that expire can't be counted, and neither can hashes
    /// with fields that expire.
    /// </summary>
    private string Verify(RestoreTarget target, RestoreSurvey survey, List<ServerReading> masters)
    {
        var writers = target.Masters.Select(master => master.Writer).ToList();
        var evicted = masters.Sum(Evicted) - target.Masters.Sum(master => Evicted(master.Reading));
        if (survey.Room.CheckResult(masters, evicted) is { } eviction)
            throw new DiagnosticException(eviction);
        var expectedKeys = writers.Sum(writer => writer.PersistentKeys) - survey.Files.Sum(file => file.ExpiringHashes);
        var persistentKeys = masters.Sum(master => master.Info.KeyCount - master.Info.ExpiringKeyCount);
        var missing = expectedKeys - persistentKeys - evicted;
        if (missing > 0)
        {
            throw Unfinished(
                $"the servers lack {Amounts.Count(missing, "key")}",
                "Stop clients that delete keys, and check that no two files have the same key");
        }

        var added = writers.Sum(writer => writer.Added);
        var existing = writers.Sum(writer => writer.Existing);
        var expired = survey.Files.Sum(file => file.Keys) - survey.MisplacedKeys - added - existing;
        List<string> summary = [$"restored {Amounts.Count(added + existing, "key")} from {_origin}"];
        if (existing > 0)
            summary.Add($"the servers already had {Amounts.Count(existing)} of them, which were kept");
        if (expired > 0)
            summary.Add($"{Amounts.Count(expired)} more had expired");
        if (survey.MisplacedKeys > 0)
            summary.Add($"{Amounts.Count(survey.MisplacedKeys)} more were left out: their shard didn't serve them");
        summary.AddRange(survey.Room.Summarize(masters, evicted));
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
