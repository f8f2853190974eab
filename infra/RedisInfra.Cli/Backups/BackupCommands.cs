using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Status;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary>
/// <c>redisinfra backup list | run | verify | download | release | delete [NAME]</c>. Each command starts a Job, so
/// this machine needs no access to the backup storage.
/// </summary>
internal sealed class BackupCommands(IAnsiConsole console)
{
    private readonly Option<string?> _stack =
        new("--stack", "-s") { Description = "The stack. Default: the selected one.", Recursive = true };

    private readonly Option<bool> _json =
        new("--json", "-j") { Description = "Write one JSON document.", Recursive = true };

    private readonly Argument<string?> _name = new("name")
    {
        Description = "The deployment; for a pool, NAME-POOL. Not needed if only one deployment has backups.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<string?> _backup =
        new("--backup") { Description = "The id of a backup. Default: the newest backup.", HelpName = "id" };

    private readonly Option<string> _to = new("--to")
    {
        Description = "The folder in which a folder with the id of the backup is created.",
        HelpName = "folder",
        DefaultValueFactory = _ => ".",
    };

    private readonly Option<bool> _yes = new("--yes", "-y") { Description = "Don't ask for a confirmation." };

    public Command Create()
    {
        Command list = new("list", "Show the backups in the target.") { _name };
        Command run = new("run", "Take a backup now.") { _name };
        Command verify = new("verify", "Restore a backup into a test server.") { _name, _backup };
        Command download = new("download", "Copy a backup to this machine, as RDB files.") { _name, _backup, _to };
        list.SetAction(async (parsed, cancellationToken) =>
        {
            var result = await RunAsync(parsed, [BackupLayout.ListCommand], cancellationToken);
            var rows = BackupJson.Read<List<BackupRow>>(result.Reason)!;
            return await WriteAsync(parsed, new { Backups = rows }, () => BackupTable.Show(console, rows));
        });
        run.SetAction((parsed, cancellationToken) => ReportAsync(parsed, [BackupLayout.RunCommand], cancellationToken));
        verify.SetAction((parsed, cancellationToken) =>
            ReportAsync(parsed, [BackupLayout.TestCommand, .. IdOf(parsed)], cancellationToken));
        download.SetAction(DownloadAsync);
        return new("backup", "List, take, test, download, release and delete backups.")
        {
            _stack, _json, list, run, verify, download, CreateRelease(), CreateDelete(),
            FingerprintCommand.Create(_json),
        };
    }

    private static DeployedBackups Choose(IReadOnlyList<DeployedBackups> records, string? name)
    {
        if (records.Where(record => name is null || record.Name == name).ToList() is [var only])
            return only;
        if (records is [])
        {
            throw new DiagnosticException(BackupErrors.InvalidArgument.At(
                "backup", "No deployment of this stack has backups.", remedy: "Declare backups, and run up."));
        }

        var text = name is null ? "Several deployments have backups." : $"\"{name}\" has no backups.";
        var names = string.Join(", ", records.Select(record => record.Name));
        throw new DiagnosticException(BackupErrors.InvalidArgument.At("backup", text, remedy: $"Name one of {names}."));
    }

    /// <summary>Whether a command may have changed which backups are held.</summary>
    private static bool AffectsHolds(string[] command, LogLine result) => command switch
    {
        [BackupLayout.ReleaseCommand, ..] or [BackupLayout.DeleteCommand, _, BackupLayout.Force] => true,
        [BackupLayout.RunCommand] => result.Diagnostics.Any(finding => finding.Is(HoldErrors.KeysDropped)),
        _ => false,
    };

    private Command CreateRelease()
    {
        var id = new Option<string?>("--backup") { Description = "The id of the held backup.", HelpName = "id" };
        var all = new Option<bool>("--all") { Description = "Release all held backups of the deployment." };
        Command release = new("release", "Let a backup expire that is held after a drop of keys.")
        {
            _name, id, all, _yes,
        };
        release.Validators.Add(result =>
        {
            if (result.GetResult(id) is { Implicit: false } == result.GetResult(all) is { Implicit: false })
                result.AddError("Use either --backup or --all.");
        });
        release.SetAction(async (parsed, cancellationToken) =>
        {
            if (parsed.GetValue(id) is { } named)
                return await ReportAsync(parsed, [BackupLayout.ReleaseCommand, named], cancellationToken);
            if (!await ConfirmAsync(parsed, "Let all backups from before a drop of keys expire?", cancellationToken))
                return ExitCodes.Failed;
            return await ReportAsync(parsed, [BackupLayout.ReleaseCommand], cancellationToken);
        });
        return release;
    }

    private Command CreateDelete()
    {
        var id = new Option<string?>("--backup") { Description = "The id of the backup.", HelpName = "id" };
        var key = new Option<string?>("--fingerprint")
        {
            Description = "Delete the backups of an earlier key; none for the backups without a key.",
        };
        var cluster = new Option<string?>("--cluster")
        {
            Description = "Delete the backups that were taken in another Kubernetes cluster.",
            HelpName = "identity",
        };
        var force = new Option<bool>("--force")
        {
            Description = "Also delete a backup that is held, is the newest one, or belongs to another deployment.",
        };
        Command delete = new("delete", "Delete a backup from the target.") { _name, id, key, cluster, force, _yes };
        delete.Validators.Add(result =>
        {
            bool IsUsed(Option option) => result.GetResult(option) is { Implicit: false };
            if (new Option[] { id, key, cluster }.Count(IsUsed) != 1)
                result.AddError("Use one of --backup, --fingerprint and --cluster.");
            else if (IsUsed(force) && !IsUsed(id))
                result.AddError("Use --force only with --backup.");
        });
        delete.SetAction(async (parsed, cancellationToken) =>
        {
            if (parsed.GetValue(id) is not { } named)
            {
                var origin = parsed.GetValue(key) ?? parsed.GetValue(cluster)!;
                if (!await ConfirmAsync(parsed, $"Delete all backups of {origin} for good?", cancellationToken))
                    return ExitCodes.Failed;
                return await ReportAsync(parsed, [BackupLayout.DeleteForeignCommand, origin], cancellationToken);
            }

            if (!await ConfirmAsync(parsed, $"Delete backup {named} for good?", cancellationToken))
                return ExitCodes.Failed;
            string[] flags = parsed.GetValue(force) ? [BackupLayout.Force] : [];
            return await ReportAsync(parsed, [BackupLayout.DeleteCommand, named, .. flags], cancellationToken);
        });
        return delete;
    }

    private async Task<bool> ConfirmAsync(ParseResult parsed, string question, CancellationToken cancellationToken)
    {
        if (parsed.GetValue(_yes))
            return true;
        if (parsed.GetValue(_json) || !console.Profile.Capabilities.Interactive || Console.IsInputRedirected)
        {
            throw new DiagnosticException(CommandLineErrors.NeedsConfirmation.At(
                "backup", "Nothing was changed, because the command needs a confirmation.",
                remedy: "Run it in a terminal, or add --yes."));
        }

        return await Confirmation.AskAsync(console, question, defaultAnswer: false, cancellationToken);
    }

    private string[] IdOf(ParseResult parsed) => parsed.GetValue(_backup) is { } id ? [id] : [];

    private async Task<int> DownloadAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var download = new BackupDownload(parsed.GetRequiredValue(_to));
        var result = await RunAsync(
            parsed, [BackupLayout.SendCommand, download.Digest, .. IdOf(parsed)], cancellationToken, download);
        return await WriteAsync(
            parsed, new { Result = result.Reason, Findings = result.Diagnostics, download.Folder },
            () => Show($"{result.Reason}, and is in {download.Folder}", result.Diagnostics));
    }

    private async Task<int> ReportAsync(ParseResult parsed, string[] command, CancellationToken cancellationToken)
    {
        var result = await RunAsync(parsed, command, cancellationToken);
        return await WriteAsync(
            parsed, new { Result = result.Reason, Findings = result.Diagnostics },
            () => Show(result.Reason, result.Diagnostics));
    }

    private async Task<LogLine> RunAsync(
        ParseResult parsed, string[] command, CancellationToken cancellationToken, BackupDownload? download = null)
    {
        var records = await StateReader.ReadAsync(
            console, ProjectFolder.Read(parsed), parsed.GetValue(_stack), cancellationToken);
        var record = Choose(records.Backups, parsed.GetValue(_name));
        await using var client = await record.Pods.ConnectAsync(cancellationToken);
        var cronJob = command[0] == BackupLayout.TestCommand ? BackupLayout.TestOf(record.CronJob) : record.CronJob;
        var job = BackupJob.From(await record.GetAsync(client, cronJob, cancellationToken));
        // Only a Job that runs the same command as its CronJob stays owned by the CronJob, and so counts for status and
        // alerts.
        if (command is not [BackupLayout.RunCommand or BackupLayout.TestCommand])
            job = job with { Owner = null, Receive = download is null ? null : download.ReceiveAsync };
        var result = await RunWithProgressAsync(parsed, client, job, command, download, cancellationToken);
        if (!AffectsHolds(command, result))
            return result;
        return result with { Reason = await record.CheckHoldsAsync(client, result.Reason, cancellationToken) };
    }

    private async Task<LogLine> RunWithProgressAsync(
        ParseResult parsed, KubeClient client, BackupJob job, string[] command, BackupDownload? download,
        CancellationToken cancellationToken)
    {
        if (parsed.GetValue(_json) || !console.Profile.Capabilities.Interactive)
            return await job.RunAsync(client, command, _ => { }, cancellationToken);
        return await console.Progress().AutoClear(true)
            .Columns(new ProgressBarColumn(), new ElapsedTimeColumn(), new TaskDescriptionColumn())
            .StartAsync(bars =>
            {
                var bar = bars.AddTask("starting a Job", maxValue: 1).IsIndeterminate();
                download?.Progress = share => bar.IsIndeterminate(false).Value(share);
                return job.RunAsync(
                    client, command, text => bar.Description(Markup.Escape(text)), cancellationToken);
            });
    }

    private void Show(string result, IReadOnlyList<Diagnostic> findings)
    {
        console.WriteLine(result);
        foreach (var finding in findings)
            console.WriteLine($"{finding}");
    }

    private async Task<int> WriteAsync(ParseResult parsed, object document, Action show)
    {
        if (parsed.GetValue(_json))
            await parsed.InvocationConfiguration.Output.WriteAsync(BackupJson.Write(document));
        else
            show();
        return ExitCodes.Done;
    }
}
