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

    private readonly string _marker =
        $"{settings.Place}: {source.Files.Backup?.Id ?? BackupJson.Line(settings.Restore!.Files)}";

    private readonly Wait _nextAttempt =
        new("the masters to answer", settings.Timeout, s_firstRetryInterval, TimeProvider.System);

    private RestoreSurvey? _survey;
    private int _attempts;

    /// <summary>Plans the restore, with the checks that need neither the files' contents nor the servers.</summary>
    public static async Task PlanAsync(BackupSettings settings, BackupStore store)
    {
        var files = await RestoreFiles.FindAsync(settings, store);
        var planner = new RestorePlanner(settings);
        await using var server = await TemporaryServer.ConnectAsync();
        var supportsFieldExpiry = await RestoreTarget.SupportsFieldExpiryAsync(server.Keys);
        List<Diagnostic> faults = [.. planner.Check(files.All, supportsFieldExpiry).OfType<Diagnostic>()];
        if (planner.CheckRoom(files.All) is { } lackOfMemory)
            faults.Add(lackOfMemory);
        if (faults.Count > 0)
            throw new DiagnosticException(faults);

        var modules = (await server.ModulesAsync()).Select(module => module.Field("name").Text);
        var plan = files.Backup is { } backup
            ? planner.Plan(backup, files.Stored, modules)
            : planner.Plan([.. files.All.Select(file => file.Bytes)]);
        JobPod.Log.Write(LogLine.Done, BackupJson.Line(plan));
    }

    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        var files = await RestoreFiles.FindAsync(settings, store);
        await files.DownloadAsync(store);
        await using var server = await TemporaryServer.ConnectAsync();
        JobPod.Log.Write(LogLine.Done, await RestoreAsync(settings, files, server));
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
            await CopyAsync(target, survey);
            JobPod.Log.Write("keep", "waiting for disks and replicas");
            var summary = Verify(target, survey, await target.SettleAsync());
            // A restore marker that stayed would stop all backups.
            await target.ExecuteAsync(ServerMarker.Restore.Delete);
            return summary;
        }
        finally
        {
            _attempts++;
            _nextAttempt.Interval *= 2;
            _nextAttempt.Renew();
        }
    }

    /// <summary>Runs all checks, and only then writes the marker and the libraries of functions.</summary>
    private async Task<RestoreSurvey> BeginAsync(RestoreTarget target)
    {
        if (_survey is null)
        {
            var keys = target.Masters.Sum(master => master.Reading.Info.KeyCount);
            if (keys > 0 && target.Masters.All(master => master.Reading.Restore != _marker))
            {
                throw new DiagnosticException(
                    RestorePlanner.ExistingKeys(settings.Deployment, $"they have {Amounts.Count(keys, "key")}"));
            }

            var survey = new RestoreSurvey(settings, source, target);
            await survey.RunAsync();
            _survey = survey;
        }

        // Partly rebuilt keys of an earlier attempt are deleted first, because they may fill the memory.
        await target.DeleteUnfinishedAsync();
        await target.ExecuteAsync(ServerMarker.Restore.Write(_marker));
        foreach (var (name, code) in _survey.Libraries)
        {
            foreach (var reply in await target.SendAsync(RespCommand.FromWords("FUNCTION", "LOAD", code)))
            {
                // An existing library is kept, because an application has loaded it, so it is newer than the backup's.
                if (reply.IsError && reply.Text != $"ERR Library '{name}' already exists")
                    throw new RedisErrorException($"FUNCTION LOAD of {name}", reply.Text);
            }
        }

        return _survey;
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
        if (evicted > 0)
            throw Unfinished($"the servers have evicted {Amounts.Count(evicted, "key")}", "Give them more memory");
        var expectedKeys = writers.Sum(writer => writer.PersistentKeys) - survey.Files.Sum(file => file.ExpiringHashes);
        var persistentKeys = masters.Sum(master => master.Info.KeyCount - master.Info.ExpiringKeyCount);
        var missing = expectedKeys - persistentKeys;
        if (missing > 0)
        {
            throw Unfinished(
                $"the servers lack {Amounts.Count(missing, "key")}",
                "Stop clients that delete keys, and check that no two files have the same key");
        }

        var added = writers.Sum(writer => writer.Added);
        var existing = writers.Sum(writer => writer.Existing);
        var expired = survey.Files.Sum(file => file.Keys) - survey.MisplacedKeys - added - existing;
        List<string> summary = [$"restored {Amounts.Count(added + existing, "key")} from {_marker}"];
        if (existing > 0)
            summary.Add($"the servers already had {Amounts.Count(existing)} of them, which were kept");
        if (expired > 0)
            summary.Add($"{Amounts.Count(expired)} more had expired");
        if (survey.MisplacedKeys > 0)
            summary.Add($"{Amounts.Count(survey.MisplacedKeys)} more were left out: their shard didn't serve them");
        return string.Join("; ", summary);

        static long Evicted(ServerReading master) => master.Info.Number("evicted_keys");
    }

    private DiagnosticException Unfinished(string why, string remedy)
    {
        var state = _survey is null ? "This run has written nothing." : "The keys that were written so far stay.";
        return new(BackupErrors.RestoreStopped.At(
            settings.Deployment, $"The restore has stopped: {why.TrimEnd('.')}. {state}",
            remedy: $"{remedy}. Running up again continues."));
    }
}
