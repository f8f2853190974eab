using System.CommandLine;
using System.Text.Json;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Status;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary>The options that the backup commands share, and how they run a Job and show its result.</summary>
internal sealed class BackupJobRunner(IAnsiConsole console)
{
    private static readonly JsonSerializerOptions s_json = new(Document.Options) { WriteIndented = true };

    public Argument<string?> Name { get; } = new("name")
    {
        Description = "The deployment; for a pool, NAME-POOL. Not needed if only one deployment has backups.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    public async Task<bool> ConfirmAsync(ParseResult parsed, string question, CancellationToken cancellationToken)
    {
        if (parsed.GetValue(CommonOptions.Yes))
            return true;
        var hasTerminal = console.Profile.Capabilities.Interactive && !Console.IsInputRedirected;
        if (parsed.GetValue(CommonOptions.Json) || !hasTerminal)
        {
            throw new DiagnosticException(CommandLineErrors.NeedsConfirmation.At(
                "backup", "Nothing was changed, because the command needs a confirmation.",
                remedy: "Run it in a terminal, or add --yes."));
        }

        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        await Target.ShowAsync(console, [Choose(records, parsed.GetValue(Name)).Pods], cancellationToken);
        return await Confirmation.AskAsync(console, question, defaultAnswer: false, cancellationToken);
    }

    public async Task<int> ReportAsync(ParseResult parsed, string[] command, CancellationToken cancellationToken)
    {
        var result = await RunAsync(parsed, command, cancellationToken);
        return await WriteAsync(
            parsed, new { Result = result.Reason, Findings = result.Diagnostics },
            () => Show(result.Reason, result.Diagnostics));
    }

    public async Task<LogLine> RunAsync(
        ParseResult parsed, string[] command, CancellationToken cancellationToken, BackupDownload? download = null)
    {
        var records = await StateReader.ReadAsync(console, parsed, cancellationToken);
        var record = Choose(records, parsed.GetValue(Name));
        if (command is [BackupLayout.RunCommand])
            records.Deployments.FirstOrDefault(deployment => deployment.Backups.Contains(record))?.RequireStarted();
        await using var client = await record.Pods.ConnectAsync(cancellationToken);
        var cronJob = command[0] == BackupLayout.TestCommand ? BackupLayout.TestOf(record.CronJob) : record.CronJob;
        var job = BackupJob.From(await record.GetAsync(client, cronJob, cancellationToken));
        // Only a Job that runs the same command as its CronJob stays owned by the CronJob, and so counts for status and
        // alerts.
        if (command is not [BackupLayout.RunCommand or BackupLayout.TestCommand])
            job = job with { Owner = null, Receive = download is null ? null : download.ReceiveAsync };
        var result = await JobProgress.ShowAsync(console, hasBar: !parsed.GetValue(CommonOptions.Json), progress =>
        {
            download?.Progress = progress.ReportShare;
            return job.RunAsync(client, command, progress.Report, cancellationToken);
        });
        if (!AffectsHolds(command, result))
            return result;
        return result with { Reason = await record.CheckHoldsAsync(client, result.Reason, cancellationToken) };
    }

    public void Show(string result, IReadOnlyList<Diagnostic> findings)
    {
        console.WriteLine(result);
        foreach (var finding in findings)
            console.WriteLine($"{finding}");
    }

    public async Task<int> WriteAsync(ParseResult parsed, object document, Action show)
    {
        if (parsed.GetValue(CommonOptions.Json))
            await parsed.InvocationConfiguration.Output.WriteLineAsync(JsonSerializer.Serialize(document, s_json));
        else
            show();
        return ExitCodes.Done;
    }

    private static DeployedBackups Choose(StackRecords records, string? name)
    {
        var all = records.Deployments
            .SelectMany(deployment => deployment.Backups.Select(backups => (deployment, backups))).ToList();
        var matches = all.FindAll(entry => name is null || name == entry.deployment.Qualifier + entry.backups.Name);
        // The user may mean a deployment that can't be read.
        var isInDoubt = name is null || matches is [];
        if (isInDoubt && records.All.Except(records.Deployments).FirstOrDefault()?.FormatError is { } unreadable)
            throw new DiagnosticException(unreadable);
        if (matches is [var only])
            return only.backups;
        if (all is [])
        {
            throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
                "backup", "No deployment of this stack has backups.", remedy: "Declare backups, and run up."));
        }

        var text = name is null ? "Several deployments have backups." : $"No backups have the name \"{name}\".";
        var names = string.Join(", ", all.Select(entry => entry.deployment.Qualifier + entry.backups.Name));
        throw new DiagnosticException(
            CommandLineErrors.InvalidOption.At("backup", text, remedy: $"Name one of {names}."));
    }

    /// <summary>Whether a command may have changed which backups are held.</summary>
    private static bool AffectsHolds(string[] command, LogLine result) => command switch
    {
        [BackupLayout.ReleaseCommand or BackupLayout.DeleteCommand, ..] => true,
        [BackupLayout.RunCommand] => result.Diagnostics.Any(finding => finding.Is(SharedErrors.KeysDropped)),
        _ => false,
    };
}
