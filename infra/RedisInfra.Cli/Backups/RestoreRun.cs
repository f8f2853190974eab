using System.Security.Cryptography;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Placement;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Backups;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary>The options of <c>redisinfra restore</c> that say what to restore.</summary>
/// <param name="Backup">An id, or latest; null if the user has named no backup.</param>
internal sealed record RestoreOptions(string? Backup, bool BeforeFlush, string[] Files, RestoreScope Scope)
{
    public bool HasSource => Source != "";

    private string Source => this switch
    {
        { BeforeFlush: true } => "--before-flush",
        { Backup: not null } => $"--backup {Backup}",
        { Files: [_, ..] } => $"--files {string.Join(' ', Files)}",
        _ => "",
    };

    /// <summary>The options as on a command line.</summary>
    public override string ToString() => Source + FlushUndo.OptionsOf(Scope);
}

/// <summary>One run of <c>redisinfra restore</c>.</summary>
internal sealed class RestoreRun(IAnsiConsole console, LiveDeployment deployment, RestoreInputs inputs, bool yes)
{
    private readonly RestoreServers _servers = new(deployment, inputs);
    private readonly Approval _approval = new(console, yes, []);

    /// <summary>The deployment's backups; null if none are declared.</summary>
    public DeployedBackups? Backups { get; init; }

    private string Name => deployment.Qualifier + RestoreSecret.OwnerOf(inputs.Spec.Name);

    public async Task RestoreAsync(RestoreOptions options, CancellationToken cancellationToken)
    {
        var unfinished = await inputs.ReadRecordAsync(deployment.Client, cancellationToken);
        var isOtherRequest = options.HasSource && unfinished?.Request != $"{options}";
        if (unfinished is not null && (unfinished.Choice is null || isOtherRequest))
            throw Locked(unfinished);

        var record = unfinished ?? await PlanAsync(options, cancellationToken);
        Show(record.HasBegun
            ? $"The restore of {record.Plan.Summary} continues."
            : $"Restores {record.Plan.Summary}, in about {Amounts.About(record.Plan.Time)}.");
        foreach (var warning in record.Plan.Warnings)
            Show(warning);
        if (record.Plan.Loss is { } loss)
            Show($"The restore loses {loss}.");
        await _approval.RequireYesAsync(Name, "Restore these keys?", cancellationToken);

        // Somebody else may have been quicker to answer.
        if (unfinished is null && await inputs.ReadRecordAsync(deployment.Client, cancellationToken) is { } other)
            throw Locked(other);
        Show(await RunJobAsync(record, cancellationToken));
        await ForgetUndoneAsync(record.Choice!, cancellationToken);
        if (Backups is not null)
            Show($"Once you have checked the data, back it up: redisinfra backup run {Name}");
    }

    public async Task AbandonAsync(CancellationToken cancellationToken)
    {
        var record = await inputs.ParseRecordAsync(deployment.Client, cancellationToken);
        if (record.IsAbsent)
        {
            Show($"{Name} has no unfinished restore.");
            return;
        }

        var subject = record.Value is { } known ? $"of {known.Plan.Summary}" : $"whose record {record.Flaw}";
        Show($"Gives up the restore {subject}. New backups will have only the keys that are there.");
        await _approval.RequireYesAsync(Name, "Give the restore up?", cancellationToken);
        await inputs.AbandonAsync(deployment.Client, cancellationToken);
        if (await _servers.TellAsync(new AgentCall.AbandonRestore(), pods: null, cancellationToken) is [_, ..] failed)
            Show($"These servers may keep the raised maxmemory of a restore: {Amounts.List(failed)}.");
        var isDeclared = record.Value is { Choice: null };
        Show(isDeclared ? "The restore has ended. Remove restore, and run up." : "The restore has ended.");
    }

    public async Task ForgetFlushAsync(CancellationToken cancellationToken)
    {
        if (await inputs.ReadRecordAsync(deployment.Client, cancellationToken) is { Choice.Flushed.Count: > 0 } record)
            throw Locked(record);
        var (found, _) = await _servers.FindFlushesAsync(cancellationToken);
        ShowFlushes(found);
        await _approval.RequireYesAsync(Name, "Forget the keys from before a flush for good?", cancellationToken);
        if (await _servers.TellAsync(new AgentCall.ForgetFlush(), pods: null, cancellationToken) is [_, ..] failed)
            throw new IOException($"These servers may still have files: {Amounts.List(failed)}. Try again later.");
        Show(found.Count > 0 ? "The files from before the flush are deleted." : "No server keeps a flush.");
    }

    private async Task<RestoreRecord> PlanAsync(RestoreOptions options, CancellationToken cancellationToken)
    {
        if (options.Scope.Check(inputs.Settings).ToList() is [_, ..] unknown)
            throw new DiagnosticException(unknown);

        var (found, unanswered) = await _servers.FindFlushesAsync(cancellationToken);
        ShowFlushes(found);
        if (unanswered.Count > 0)
            Show($"These servers couldn't be asked for a flush: {Amounts.List(unanswered)}.");
        var flushes = FlushUndo.Choose(found, options.Scope.Shards);
        if (!options.HasSource)
            options = await ChooseSourceAsync(options, flushes, cancellationToken);

        var (plan, choice) = options.BeforeFlush
            ? await PlanFlushAsync(flushes, options.Scope, cancellationToken)
            : await PlanBackupAsync(options, flushes, cancellationToken);
        var errors = inputs.Spec.Limits.CheckRestore(inputs.Id, plan, serverMemory: null).ToList();
        if (errors.Exists(finding => finding.Severity == Severity.Error))
            throw new DiagnosticException(errors);
        return new($"{options}", plan with { Run = $"{Guid.NewGuid():N}" })
        {
            Choice = choice with { Token = RandomNumberGenerator.GetBytes(BackupTransfer.TokenBytes) },
        };
    }

    /// <summary>Lists the backups, and proposes the newest source.</summary>
    private async Task<RestoreOptions> ChooseSourceAsync(
        RestoreOptions options, List<PodFlush> flushes, CancellationToken cancellationToken)
    {
        if (Backups is not null)
            BackupTable.Show(console, await ListBackupsAsync(cancellationToken));
        if (flushes.Count == 0)
        {
            Show("No server keeps a flush of the last day.");
            return options with { Backup = RestoreRequest.Latest };
        }

        // The flush may have been on purpose, and have nothing to do with the loss.
        if (yes)
        {
            throw new DiagnosticException(CommandLineErrors.NeedsConfirmation.At(
                Name, "Nothing was written, because there was a flush, and no source is named.",
                remedy: "Add --before-flush or --backup ID."));
        }

        return options with { BeforeFlush = true };
    }

    private async Task<(RestorePlan, RestoreChoice)> PlanFlushAsync(
        List<PodFlush> flushes, RestoreScope scope, CancellationToken cancellationToken)
    {
        var lost = flushes.FindAll(entry => !entry.Flush.IsKept());
        if (flushes.Count > 0 && lost.Count == 0)
            return FlushUndo.Plan(inputs.Settings, flushes, scope.Databases);

        var kept = new RestoreScope { Shards = [.. flushes.Except(lost).Select(entry => entry.Shard)] };
        if (kept.IsPartial())
            Show($"The AOF of {kept.Describe()} is kept. To restore only that, add{FlushUndo.OptionsOf(kept)}.");
        throw new DiagnosticException(FlushUndo.Refusal(Name, lost, await ListBackupsAsync(cancellationToken)));
    }

    private async Task<(RestorePlan, RestoreChoice)> PlanBackupAsync(
        RestoreOptions options, List<PodFlush> flushes, CancellationToken cancellationToken)
    {
        if (Backups is null)
        {
            throw new DiagnosticException(SharedErrors.NoUsableBackup.At(
                Name, "The deployment has no backup storage.", remedy: "Declare backups, and run up."));
        }

        if (flushes.Exists(entry => entry.Flush.IsKept()))
            Show("A restore never overwrites a key, so --before-flush can't bring newer values back afterwards.");
        // Without any limit, the Job would refuse servers that have keys.
        var allShards = new RestoreScope { Shards = [.. Enumerable.Range(0, inputs.Settings.CountShards())] };
        var choice = new RestoreChoice(options.Scope.IsPartial() ? options.Scope : allShards) { Files = options.Files };
        var settings = choice.AddTo(inputs.Settings);
        var job = inputs.Job.With(settings with { Restore = settings.Restore! with { Backup = options.Backup } });
        return (await ReadAsync<RestorePlan>(job, BackupLayout.PlanCommand, cancellationToken), choice);
    }

    private async Task<List<BackupRow>> ListBackupsAsync(CancellationToken cancellationToken)
    {
        if (Backups is null)
            return [];
        var job = BackupJob.From(await Backups.GetAsync(deployment.Client, Backups.CronJob, cancellationToken));
        var list = await ReadAsync<BackupList>(job with { Owner = null }, BackupLayout.ListCommand, cancellationToken);
        return [.. list.Backups];
    }

    private async Task<T> ReadAsync<T>(BackupJob job, string command, CancellationToken cancellationToken)
        where T : class, IDocument
    {
        var result = await JobProgress.ShowAsync(
            console, hasBar: true,
            progress => job.RunAsync(deployment.Client, [command], progress.Report, cancellationToken));
        return Document.Read<T>(result.Reason).OrFail("The Job's result")!;
    }

    private async Task<string> RunJobAsync(RestoreRecord record, CancellationToken cancellationToken)
    {
        var choice = record.Choice!;
        var command = choice.Flushed.Count > 0 ? BackupLayout.UndoFlushCommand : BackupLayout.RestoreCommand;
        var advice = $"To continue, run redisinfra restore {Name}. To give the restore up, add --abandon.";
        try
        {
            return await inputs.RunAsync(deployment.Client, record, RunAsync, cancellationToken);
        }
        catch (DiagnosticException failure) when (record.HasBegun || !failure.Has(SharedErrors.NothingRestored))
        {
            throw inputs.Job.AddAdvice(failure, advice);
        }
        catch (OperationCanceledException)
        {
            Show($"The restore is unfinished, and no backup is taken meanwhile. {advice}");
            throw;
        }

        Task<LogLine> RunAsync(BackupJob job) => JobProgress.ShowAsync(console, hasBar: true, progress =>
        {
            job = job with { Receive = (tunnel, token) => _servers.RelayAsync(choice, tunnel, progress, token) };
            return job.RunAsync(deployment.Client, [command], progress.Report, cancellationToken);
        });
    }

    /// <summary>The files of an undone flush would keep the agents from saving the next flush.</summary>
    private async Task ForgetUndoneAsync(RestoreChoice choice, CancellationToken cancellationToken)
    {
        var shards = choice.Flushed.Select(file => FlushUndo.ShardOf(inputs.Settings, file.Name)).ToList();
        if (shards.Count == 0)
            return;
        var (found, _) = await _servers.FindFlushesAsync(cancellationToken);
        var pods = found.Where(entry => shards.Contains(entry.Shard))
            .ToLookup(entry => FlushUndo.IsUndone(entry.Flush, choice.Scope, inputs.Settings), entry => entry.Pod);
        await _servers.TellAsync(new AgentCall.ForgetFlush(), pods[true], cancellationToken);
        if (pods[false].Any())
        {
            Show("The AOF stays for the other databases, and so the next flush couldn't be undone. When you have all "
                + $"that you need, run: redisinfra restore {Name} --forget-flush");
        }
    }

    private void ShowFlushes(List<PodFlush> found)
    {
        var lines = FlushUndo.Choose(found, shards: []).Select(entry =>
            $"Shard {entry.Shard}: {entry.Flush.Describe()}; "
            + $"{entry.Flush.WhyNotKept ?? $"{entry.Pod} has kept its AOF"}.");
        foreach (var line in Excerpt.Lines(lines))
            Show(line);
    }

    private DiagnosticException Locked(RestoreRecord record) =>
        new(RestoreSecret.Unfinished(Name, record.Plan.Summary));

    private void Show(string text) => console.Write(new Prose(text));
}
