using System.CommandLine;
using RedisInfra.Cli.Engine;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using Spectre.Console;

namespace RedisInfra.Cli.Backups;

/// <summary>
/// <c>redisinfra backup list | run | verify | download | release | delete [NAME]</c>. Each command starts a Job, so
/// this machine needs no access to the backup storage.
/// </summary>
internal sealed class BackupCommands(IAnsiConsole console)
{
    private readonly BackupJobRunner _jobs = new(console);

    private readonly Option<string?> _backup =
        new("--backup") { Description = "The id of a backup. Default: the newest backup.", HelpName = "id" };

    private readonly Option<string> _to = new("--to")
    {
        Description = "The folder in which a folder with the id of the backup is created.",
        HelpName = "folder",
        DefaultValueFactory = _ => ".",
    };

    public Command Create()
    {
        Command list = new("list", "Show the backups in the target.") { _jobs.Name };
        Command run = new("run", "Take a backup now.") { _jobs.Name };
        Command verify = new("verify", "Restore a backup into a test server.") { _jobs.Name, _backup };
        Command download = new("download", "Copy a backup to this machine, as RDB files.")
        {
            _jobs.Name, _backup, _to,
        };
        list.SetAction(async (parsed, cancellationToken) =>
        {
            var result = await _jobs.RunAsync(parsed, [BackupLayout.ListCommand], cancellationToken);
            var rows = Document.Read<BackupList>(result.Reason).OrFail("the Job's result")!.Backups;
            return await _jobs.WriteAsync(parsed, new { Backups = rows }, () => BackupTable.Show(console, rows));
        });
        run.SetAction((parsed, cancellationToken) =>
            _jobs.ReportAsync(parsed, [BackupLayout.RunCommand], cancellationToken));
        verify.SetAction((parsed, cancellationToken) =>
            _jobs.ReportAsync(parsed, [BackupLayout.TestCommand, .. IdOf(parsed)], cancellationToken));
        download.SetAction(DownloadAsync);
        return new("backup", "List, take, test, download, release and delete backups.")
        {
            CommonOptions.Stack, CommonOptions.Json, list, run, verify, download, ReleaseCommand.Create(_jobs),
            DeleteCommand.Create(_jobs), FingerprintCommand.Create(),
        };
    }

    private string[] IdOf(ParseResult parsed) => parsed.GetValue(_backup) is { } id ? [id] : [];

    private async Task<int> DownloadAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var download = new BackupDownload(parsed.GetRequiredValue(_to));
        var result = await _jobs.RunAsync(
            parsed, [BackupLayout.SendCommand, download.Digest, .. IdOf(parsed)], cancellationToken, download);
        return await _jobs.WriteAsync(
            parsed, new { Result = result.Reason, Findings = result.Diagnostics, download.Folder },
            () => _jobs.Show($"{result.Reason}, and is in {download.Folder}", result.Diagnostics));
    }
}
