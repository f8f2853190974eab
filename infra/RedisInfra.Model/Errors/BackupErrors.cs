using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>The errors about backups and restores.</summary>
public static class BackupErrors
{
    public static readonly DiagnosticDescriptor FinalBackupFailed = new(
        "RI7083",
        Text: "A deployment or a pool wasn't deleted, because the backup before its deletion has failed.",
        Cause: "Its data would be deleted with it.",
        Remedy: "Correct the cause, and run the command again. If no backup can be taken any more, see "
            + "docs/runbooks/delete-data.md#delete-a-deployment-without-a-backup.");

    public static readonly DiagnosticDescriptor ScheduleFailing = new(
        "RI7010",
        Text: "Scheduled backups or their tests are overdue or have failed, or their CronJob can't be read. A single "
            + "failed backup is only a warning.",
        Cause: "",
        Remedy: "Run redisinfra backup run, or redisinfra backup verify for the tests: it tries now, and says why it "
            + "fails.");

    public static readonly DiagnosticDescriptor ImageUnavailable = new(
        "RI7091",
        Text: "An image of a Job for a backup or a restore can't be pulled.",
        Cause: "",
        Remedy: "Set the setting that the message names to a copy of the image in a registry that works, or correct "
            + "pod.pullSecrets.");
}
