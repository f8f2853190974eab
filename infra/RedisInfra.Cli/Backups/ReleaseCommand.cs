using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Contract.Backups;

namespace RedisInfra.Cli.Backups;

/// <summary><c>redisinfra backup release [NAME]</c>.</summary>
internal static class ReleaseCommand
{
    public static Command Create(BackupJobRunner jobs)
    {
        var id = new Option<string?>("--backup") { Description = "The id of the held backup.", HelpName = "id" };
        var all = new Option<bool>("--all") { Description = "Release all held backups of the deployment." };
        Command release = new("release", "Let a backup expire that is held after a drop of keys.")
        {
            jobs.Name, id, all, CommonOptions.Yes,
        };
        release.Validators.Add(result =>
        {
            if (result.GetResult(id) is { Implicit: false } == result.GetResult(all) is { Implicit: false })
                result.AddError("Use either --backup or --all.");
        });
        release.SetAction(async (parsed, cancellationToken) =>
        {
            if (parsed.GetValue(id) is { } named)
                return await jobs.ReportAsync(parsed, [BackupLayout.ReleaseCommand, named], cancellationToken);
            const string Question = "Let all backups from before a drop of keys expire?";
            if (!await jobs.ConfirmAsync(parsed, Question, cancellationToken))
                return ExitCodes.Failed;
            return await jobs.ReportAsync(parsed, [BackupLayout.ReleaseCommand], cancellationToken);
        });
        return release;
    }
}
