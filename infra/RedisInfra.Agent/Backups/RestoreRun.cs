using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>
/// A restore. It only adds keys, so after any fault it simply copies all files again. A note at the masters says that
/// they were empty when it began. See docs/adr/0029-restores.md.
/// </summary>
internal sealed class RestoreRun(BackupSettings settings, RestoreSource source)
{
    private const int MostAttempts = 5;

    /// <summary>It doubles with each attempt. Waiting for masters that answer is no attempt.</summary>
    private static readonly TimeSpan s_tryAgain = TimeSpan.FromSeconds(1);

    private readonly string _note =
        $"{settings.Place}: {source.Files.Backup?.Id ?? BackupJson.Line(settings.Restore!.Files)}";

    private readonly Wait _nextAttempt =
        new("the masters to answer", settings.Timeout, s_tryAgain, TimeProvider.System);

    private RestoreSurvey? _survey;
    private int _attempts;

    /// <summary>Finds what can be found without the files' contents, and without the servers.</summary>
    public static async Task PlanAsync(BackupSettings settings, BackupStore store)
    {
        var (files, planner) = (await RestoreFiles.FindAsync(settings, store), new RestorePlanner(settings));
        await using var server = await TemporaryServer.ConnectAsync();
        var lacks = planner.Check(files.All, await RestoreTarget.ExpiresFieldsAsync(server.Keys));
        if (lacks.Append(planner.CheckRoom(files.All)).OfType<Diagnostic>().ToList() is [_, ..] faults)
            throw new DiagnosticException(faults);
        var modules = (await server.ModulesAsync()).Select(module => module.Field("name").Text);
        JobPod.Log.Write(LogLine.Done, BackupJson.Line(files.Backup is { } backup
            ? planner.Plan(backup, files.Stored, modules) : planner.Plan([.. files.All.Select(file => file.Bytes)])));
    }

    public static async Task RunAsync(BackupSettings settings, BackupStore store)
    {
        var files = await RestoreFiles.FindAsync(settings, store);
        await files.DownloadAsync(store);
        await using var server = await TemporaryServer.ConnectAsync();
        JobPod.Log.Write(LogLine.Done, await new RestoreRun(settings, new(files, server)).RepeatAsync());
    }

    private async Task<string> RepeatAsync()
    {
        var last = "";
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
                if (exception.Message != last)
                    JobPod.Log.Write("wait", last = exception.Message);

                var isFinal = exception is RedisErrorException { Code: "OOM" } || _attempts >= MostAttempts;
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
            // A note that stays would stop all backups.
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

    /// <summary>The first write comes when nothing speaks against the restore.</summary>
    private async Task<RestoreSurvey> BeginAsync(RestoreTarget target)
    {
        if (_survey is null)
        {
            var keys = target.Masters.Sum(master => master.Reading.Info.KeyCount);
            if (keys > 0 && target.Masters.All(master => master.Reading.Restore != _note))
            {
                throw new DiagnosticException(
                    RestorePlanner.ExistingKeys(settings.Deployment, $"they have {Amounts.Count(keys, "key")}"));
            }

            var survey = new RestoreSurvey(settings, source, target);
            await survey.RunAsync();
            _survey = survey;
        }

        // First, because they may fill the memory.
        await target.DeleteUnfinishedAsync();
        await target.ExecuteAsync(ServerMarker.Restore.Write(_note));
        foreach (var (name, code) in _survey.Libraries)
        {
            foreach (var reply in await target.SendAsync(RespCommand.FromWords("FUNCTION", "LOAD", code)))
            {
                // A library that an application has loaded is newer.
                if (reply.IsError && reply.Text != $"ERR Library '{name}' already exists")
                    throw new RedisErrorException($"FUNCTION LOAD of {name}", reply.Text);
            }
        }

        return _survey;
    }

    /// <summary>The last file comes first, because the survey has left it loaded.</summary>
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
                    async (part, token) =>
                    {
                        await target.Masters[part.Owner].Writer.AddAsync(source.Server, copier, part, token);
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

    /// <summary>Keys that expire can't be counted, and neither can hashes whose fields do.</summary>
    private string Verify(RestoreTarget target, RestoreSurvey survey, List<ServerReading> masters)
    {
        var writers = target.Masters.Select(master => master.Writer).ToList();
        var evicted = masters.Sum(Evicted) - target.Masters.Sum(master => Evicted(master.Reading));
        if (evicted > 0)
            throw Unfinished($"the servers have evicted {Amounts.Count(evicted, "key")}", "Give them more memory");
        var missing = writers.Sum(writer => writer.PersistentKeys) - survey.Files.Sum(file => file.ExpiringHashes)
            - masters.Sum(master => master.Info.KeyCount - master.Info.ExpiringKeyCount);
        if (missing > 0)
        {
            throw Unfinished(
                $"the servers lack {Amounts.Count(missing, "key")}",
                "Stop clients that delete keys, and check that no two files have the same key");
        }

        var (added, existing) = (writers.Sum(writer => writer.Added), writers.Sum(writer => writer.Existing));
        var expired = survey.Files.Sum(file => file.Keys) - survey.Strays - added - existing;
        return $"restored {Amounts.Count(added + existing, "key")} from {_note}"
            + (existing > 0 ? $"; the servers already had {Amounts.Count(existing)} of them, which were kept" : "")
            + (expired > 0 ? $"; {Amounts.Count(expired)} more had expired" : "")
            + (survey.Strays > 0
                ? $"; {Amounts.Count(survey.Strays)} more were left out: their shard didn't serve them" : "");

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
