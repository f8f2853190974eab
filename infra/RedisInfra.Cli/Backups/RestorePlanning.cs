using System.Security.Cryptography;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Backups;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary>Shows the sources of a new restore, and plans its Jobs. <see cref="RestoreSources"/> decides.</summary>
/// <param name="name">The deployment or pool, as the command knows it.</param>
/// <param name="backups">Its backups; null if none are declared.</param>
internal sealed class RestorePlanning(
    IAnsiConsole console, KubeClient client, RestoreInputs inputs, string name, DeployedBackups? backups)
{
    /// <param name="members">What the agents have said about flushes.</param>
    /// <param name="yes">Whether the plan will run without anybody reading it.</param>
    public async Task<RestoreRecord> PlanAsync(
        RestoreOptions options, IReadOnlyList<MemberFlushes> members, bool yes, CancellationToken cancellationToken)
    {
        if (options.Scope.Check(inputs.Settings).ToList() is [_, ..] unknown)
            throw new DiagnosticException(unknown);
        if (FlushUndo.LeavingRefusal(name, members) is { } refusal)
            throw new DiagnosticException(refusal);

        members = [.. members.Where(member => member.Shard >= 0)];
        var unanswered = members.Where(member => member.Flushes is null).Select(member => member.Pod).ToList();
        if (unanswered.Count > 0)
            Show([$"These servers couldn't be asked for a flush: {Amounts.List(unanswered)}."]);

        List<RestoreStep> steps;
        if (options.HasSource && !options.BeforeFlush)
        {
            WarnOfFlushes(members);
            steps = [await PlanBackupAsync(options, cancellationToken)];
        }
        else
        {
            (options, steps) = await ChooseAsync(options, members, yes, cancellationToken);
        }

        var limits = inputs.Spec.Limits;
        var errors = steps.SelectMany(step => limits.CheckRestore(inputs.Id, step.Plan, serverMemory: null));
        if (errors.Any(finding => finding.Severity == Severity.Error))
            throw new DiagnosticException([.. errors]);
        return RestoreRecord.For($"{options}", steps.ConvertAll(WithSecrets));
    }

    private static RestoreStep WithSecrets(RestoreStep step) => new(
        step.Plan with { Run = $"{Guid.NewGuid():N}" },
        step.Choice with { Token = RandomNumberGenerator.GetBytes(BackupTransfer.TokenBytes) });

    /// <returns>The options with the chosen source, and the Jobs.</returns>
    private async Task<(RestoreOptions, List<RestoreStep>)> ChooseAsync(
        RestoreOptions options, IReadOnlyList<MemberFlushes> members, bool yes, CancellationToken cancellationToken)
    {
        // The undo of a named flush must work while the backup storage is down.
        var choice = RestoreSources.Choose(members, backups: [], options.Scope, options.FlushId);
        var isSettled = choice is SourceChoice.Unknown || (options.FlushId is not null
            && choice is SourceChoice.Chosen named && named.Sources.All(source => source.Loss.IsKept));
        List<BackupRow> rows = [];
        if (!isSettled)
        {
            rows = await ListBackupsAsync(members, cancellationToken);
            choice = RestoreSources.Choose(members, rows, options.Scope, options.FlushId);
            if (!options.HasSource && backups is not null)
                BackupTable.Show(console, rows);
        }

        switch (choice)
        {
            case SourceChoice.Chosen chosen:
                Show(FlushUndo.Describe(chosen.Sources));
                Show(Excerpt.Lines(FlushUndo.Describe(chosen.Others).Select(line => $"Not undone: {line}")));
                RefuseUnnamed(options, yes);
                return (options with { BeforeFlush = true }, await PlanUndoAsync(chosen.Sources, cancellationToken));
            case SourceChoice.Open open:
                Show(FlushUndo.Describe(open));
                throw new DiagnosticException(FlushUndo.OpenRefusal(name));
            case SourceChoice.Unknown unknown:
                throw new DiagnosticException(FlushUndo.UnknownRefusal(name, unknown.Shards, members));
            case SourceChoice.NoFlush when options.BeforeFlush:
                throw new DiagnosticException(FlushUndo.NoFlushRefusal(name, rows));
            default:
                Show(["No server keeps a flush of the last day."]);
                options = options with { Backup = RestoreRequest.Latest };
                return (options, [await PlanBackupAsync(options, cancellationToken)]);
        }
    }

    /// <summary>The flush may have been on purpose, and have nothing to do with the loss.</summary>
    private void RefuseUnnamed(RestoreOptions options, bool yes)
    {
        if (!yes || options.HasSource)
            return;
        throw new DiagnosticException(CommandLineErrors.NeedsConfirmation.At(
            name, "Nothing was written, because there was a flush, and no source is named.",
            remedy: "Add --before-flush or --backup ID."));
    }

    private void WarnOfFlushes(IReadOnlyList<MemberFlushes> members)
    {
        var losses = RestoreSources.LossesOf(members);
        Show(Excerpt.Lines(FlushUndo.Describe(losses)));
        if (members.Any(member => member.Flushes is null) || losses.Exists(loss => loss.IsKept))
            Show(["A restore never overwrites a key, so --before-flush can't bring newer values back afterwards."]);
    }

    private async Task<List<RestoreStep>> PlanUndoAsync(
        IReadOnlyList<LossSource> sources, CancellationToken cancellationToken)
    {
        if (FlushUndo.MissingRefusal(name, sources) is { } refusal)
            throw new DiagnosticException(refusal);

        List<RestoreStep> steps = [];
        foreach (var job in FlushUndo.SplitIntoJobs(sources))
        {
            if (job[0].Backup is not { } backup)
            {
                steps.Add(FlushUndo.PlanAofs(job));
                continue;
            }

            var step = await PlanBackupAsync(new(FlushUndo.ScopeOf(job)) { Backup = backup.Id }, cancellationToken);
            steps.Add(step with { Choice = step.Choice with { Undone = FlushUndo.UndoneBy(job) } });
        }

        return steps;
    }

    private async Task<RestoreStep> PlanBackupAsync(RestoreOptions options, CancellationToken cancellationToken)
    {
        if (backups is null)
        {
            throw new DiagnosticException(SharedErrors.NoUsableBackup.At(
                name, "The deployment has no backup storage.", remedy: "Declare backups, and run up."));
        }

        // Without any limit, the Job would refuse servers that have keys.
        var allShards = new RestoreScope { Shards = [.. Enumerable.Range(0, inputs.Settings.CountShards())] };
        var choice = new RestoreChoice(options.Scope.IsPartial() ? options.Scope : allShards) { Files = options.Files };
        var settings = choice.AddTo(inputs.Settings);
        var job = inputs.Job.With(settings with { Restore = settings.Restore! with { Backup = options.Backup } });
        return new(await ReadAsync<RestorePlan>(job, BackupLayout.PlanCommand, cancellationToken), choice);
    }

    private async Task<List<BackupRow>> ListBackupsAsync(
        IReadOnlyList<MemberFlushes> members, CancellationToken cancellationToken)
    {
        if (backups is null)
            return [];
        try
        {
            var job = BackupJob.From(await backups.GetAsync(client, backups.CronJob, cancellationToken));
            job = job with { Owner = null };
            return [.. (await ReadAsync<BackupList>(job, BackupLayout.ListCommand, cancellationToken)).Backups];
        }
        catch (DiagnosticException) when (RestoreSources.LossesOf(members).FindAll(loss => loss.IsKept) is [_, ..] kept)
        {
            Show([.. FlushUndo.Describe(kept), "--before-flush ID undoes one of these flushes without the backups."]);
            throw;
        }
    }

    private async Task<T> ReadAsync<T>(BackupJob job, string command, CancellationToken cancellationToken)
        where T : class, IDocument
    {
        var result = await JobProgress.ShowAsync(
            console, hasBar: true, progress => job.RunAsync(client, [command], progress.Report, cancellationToken));
        return Document.Read<T>(result.Reason).OrFail("The Job's result")!;
    }

    private void Show(IEnumerable<string> lines)
    {
        foreach (var line in lines)
            console.Write(new Prose(line));
    }
}
