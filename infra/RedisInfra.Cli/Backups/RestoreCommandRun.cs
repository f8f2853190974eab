using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Placement;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Provider.Backups;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary>The options of <c>redisinfra restore</c> that say what to restore.</summary>
internal sealed record RestoreOptions(RestoreScope Scope)
{
    /// <summary>An id, or latest; null if the user has named no backup.</summary>
    public string? Backup { get; init; }

    public string[] Files { get; init; } = [];

    public bool BeforeFlush { get; init; }

    /// <summary>The flush to undo; null if the user has named none.</summary>
    public string? FlushId { get; init; }

    public bool HasSource => Source != "";

    private string Source => this switch
    {
        { BeforeFlush: true } => $"--before-flush {FlushId}".TrimEnd(),
        { Backup: not null } => $"--backup {Backup}",
        { Files: [_, ..] } => $"--files {string.Join(' ', Files)}",
        _ => "",
    };

    /// <summary>The options as on a command line.</summary>
    public override string ToString() => Source + FlushUndo.OptionsOf(Scope);
}

/// <summary>One run of <c>redisinfra restore</c>.</summary>
internal sealed class RestoreCommandRun(IAnsiConsole console, LiveDeployment deployment, RestoreInputs inputs, bool yes)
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
        ShowPlan(record);
        await _approval.RequireYesAsync(Name, "Restore these keys?", cancellationToken);

        // Somebody else may have been quicker to answer.
        if (unfinished is null && await inputs.ReadRecordAsync(deployment.Client, cancellationToken) is { } other)
            throw Locked(other);
        for (var current = record; current is not null; current = current.Next)
        {
            Show(await RunJobAsync(current, cancellationToken));
            await _servers.ForgetAsync(current.Choice!.Undone, cancellationToken);
        }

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
        if (await _servers.TellAsync(new AgentCall.AbandonRestore(), cancellationToken) is [_, ..] failed)
            Show($"These servers may keep the raised maxmemory of a restore: {Amounts.List(failed)}.");
        var isDeclared = record.Value is { Choice: null };
        Show(isDeclared ? "The restore has ended. Remove restore, and run up." : "The restore has ended.");
    }

    public async Task ForgetFlushAsync(CancellationToken cancellationToken)
    {
        if (await inputs.ReadRecordAsync(deployment.Client, cancellationToken) is { Choice.Flushed.Count: > 0 } record)
            throw Locked(record);
        var members = await _servers.FindFlushesAsync(cancellationToken);
        var found = RestoreSources.LossesOf(members);
        foreach (var line in Excerpt.Lines(FlushUndo.Describe(found)))
            Show(line);
        await _approval.RequireYesAsync(Name, "Forget the keys from before a flush for good?", cancellationToken);
        var failed = await _servers.TellAsync(new AgentCall.ForgetFlush(Id: null), cancellationToken);
        if (failed.Count == 0)
            failed = [.. members.Where(member => member.Flushes is null).Select(member => member.Pod)];
        if (failed.Count > 0)
            throw new IOException($"These servers may still have files: {Amounts.List(failed)}. Try again later.");
        Show(found.Count > 0 ? "The files from before the flush are deleted." : "No server keeps a flush.");
    }

    private async Task<RestoreRecord> PlanAsync(RestoreOptions options, CancellationToken cancellationToken)
    {
        var members = await _servers.FindFlushesAsync(cancellationToken);
        var planning = new RestorePlanning(console, deployment.Client, inputs, Name, Backups);
        return await planning.PlanAsync(options, members, yes, cancellationToken);
    }

    private void ShowPlan(RestoreRecord record)
    {
        Show(record.HasBegun ? $"The restore of {record.Plan.Summary} continues." : Announce(record.Plan));
        var later = record.Later.Select(step => step.Plan).ToList();
        later.ForEach(plan => Show(Announce(plan)));

        var plans = later.Prepend(record.Plan).ToList();
        foreach (var warning in plans.SelectMany(plan => plan.Warnings).Distinct())
            Show(warning);
        foreach (var loss in plans.Select(plan => plan.Loss).OfType<string>())
            Show($"The restore loses {loss}.");

        static string Announce(RestorePlan plan) => $"Restores {plan.Summary}, in about {Amounts.About(plan.Time)}.";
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

    private DiagnosticException Locked(RestoreRecord record) =>
        new(RestoreSecret.Unfinished(Name, record.Plan.Summary));

    private void Show(string text) => console.Write(new Prose(text));
}
