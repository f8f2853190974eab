using System.CommandLine;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Engine;
using RedisInfra.Contract.Backups;

namespace RedisInfra.Cli.Backups;

/// <summary><c>redisinfra backup delete [NAME]</c>.</summary>
internal static class DeleteCommand
{
    public static Command Create(BackupJobRunner jobs)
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
            Description = "Also delete a backup that is held, is the newest one, is used by an unfinished restore, or "
                + "belongs to another deployment.",
        };
        Command delete = new("delete", "Delete a backup from the target.")
        {
            jobs.Name, id, key, cluster, force, CommonOptions.Yes,
        };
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
                if (!await jobs.ConfirmAsync(parsed, $"Delete all backups of {origin} for good?", cancellationToken))
                    return ExitCodes.Failed;
                return await jobs.ReportAsync(parsed, [BackupLayout.DeleteForeignCommand, origin], cancellationToken);
            }

            if (!await jobs.ConfirmAsync(parsed, $"Delete backup {named} for good?", cancellationToken))
                return ExitCodes.Failed;
            string[] flags = parsed.GetValue(force) ? [BackupLayout.Force] : [];
            return await jobs.ReportAsync(parsed, [BackupLayout.DeleteCommand, named, .. flags], cancellationToken);
        });
        return delete;
    }
}
