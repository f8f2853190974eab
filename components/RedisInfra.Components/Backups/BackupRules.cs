using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Backups.Jobs;
using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisBackupArgs"/>, and what they need of the Kubernetes cluster.</summary>
internal static partial class BackupRules
{
    /// <summary>
    /// This directive must be 0: the snapshots of a backup must begin at once, while writes are paused.
    /// </summary>
    public const string SyncDelay = "repl-diskless-sync-delay";

    private const int MaxCronJobNameLength = 52;
    private const int MinMebibytes = 128;
    private const int MinScratchMebibytes = 512;

    public static void Check(
        RedisBackupArgs? args, string name, IReadOnlyList<IRedisServer> servers, Violations violations)
    {
        if (args is null)
            return;
        Schedule(nameof(args.Schedule), args.Schedule, violations);
        Schedule(nameof(args.TestSchedule), args.TestSchedule, violations);
        violations.RequireAtLeast("Backups.KeepLast", args.KeepLast, 1, "The newest backup is always kept.");
        violations.RequireAtLeast("Backups.KeepDaily", args.KeepDaily, 0);
        violations.RequireAtLeast("Backups.KeepWeekly", args.KeepWeekly, 0);
        violations.RequireAtLeast("Backups.KeepMonthly", args.KeepMonthly, 0);
        KeyFingerprint(args, violations);
        Jobs("Backups", args, violations);
        Target("Backups.To", args.To, violations);
        foreach (var server in servers)
        {
            var longestName = BackupLayout.TestOf(BackupJobs.NameOf(name, server.PoolName));
            ValueRules.DerivedName("Backups", "CronJob", longestName, MaxCronJobNameLength, violations);
            DirectiveRules.CheckIfDeclared(server, SyncDelay, violations, delay => CheckSyncDelay(delay, violations));
        }
    }

    private static void CheckSyncDelay(DeclaredDirective delay, Violations violations)
    {
        if (delay.Number != 0)
        {
            violations.Add(
                ArgumentErrors.UnsupportedSetting, delay.Argument,
                $"The directive \"{SyncDelay}\" isn't allowed with backups.",
                "The snapshot of a backup must begin at once.", "Remove the directive.");
        }
    }

    private static void KeyFingerprint(RedisBackupArgs args, Violations violations)
    {
        const string Argument = "Backups.KeyFingerprint";
        if (args.KeyFingerprint is not { } fingerprint)
            return;

        var meansNoKey = fingerprint == BackupKey.None;
        if (!meansNoKey && !BackupKey.IsFingerprint(fingerprint))
        {
            // The value isn't quoted, because it may be the key itself.
            violations.Add(
                ArgumentErrors.InvalidValue, Argument, "The value isn't a fingerprint.",
                remedy: $"Write what redisinfra backup fingerprint prints, or {BackupKey.None}.");
        }
        else if (meansNoKey && args.EncryptionSecretName is not null)
        {
            violations.AddConflict(
                Argument, "`Backups.EncryptionSecretName` is set", $"The value {BackupKey.None} means no key.",
                "Write what redisinfra backup fingerprint prints for the key.");
        }
        else if (!meansNoKey && args.EncryptionSecretName is null)
        {
            violations.AddConflict(
                Argument, "`Backups.EncryptionSecretName` isn't set", "The backups wouldn't be encrypted.",
                $"Set `Backups.EncryptionSecretName`. To turn encryption off, write {BackupKey.None}.");
        }
    }

    private static void Schedule(string field, string schedule, Violations violations)
    {
        if (!CronSchedule.IsValid(schedule))
        {
            violations.AddMalformed(
                $"Backups.{field}", schedule, "a schedule that comes every year",
                "Write minute, hour, day, month and weekday (0 to 6), such as \"30 4 * * *\".");
        }
    }

    /// <summary>Checks the Jobs of the argument <paramref name="field"/>.</summary>
    public static void Jobs(string field, RedisJobArgs args, Violations violations)
    {
        ValueRules.Image($"{field}.Image", args.Image, violations);
        ValueRules.Resources($"{field}.Resources", "rclone", MinMebibytes, args.Resources, violations);
        if (args.Timeout is { } timeout)
        {
            var longest = args is RedisRestoreArgs ? JobLimits.LongestRestore : JobLimits.LongestBackup;
            violations.RequireRange(
                $"{field}.Timeout", timeout, TimeSpan.FromMinutes(1), longest,
                "A Job needs time to start, and a backup that takes a day counts as abandoned.");
        }

        ValueRules.Size($"{field}.ScratchSize", "a volume", StorageRules.MinMebibytes, args.ScratchSize, violations);
        ValueRules.Size($"{field}.ScratchLimit", "a Job", MinScratchMebibytes, args.ScratchLimit, violations);
        if (args is { ScratchSize: not null, ScratchLimit: not null })
        {
            violations.AddConflict(
                $"{field}.ScratchLimit", $"`{field}.ScratchSize` is set",
                "A Job with a PVC keeps no snapshots on the disk of its node.");
        }

        if (args is { ScratchSize: null, ScratchStorageClass: not null })
        {
            violations.AddConflict(
                $"{field}.ScratchStorageClass", $"`{field}.ScratchSize` isn't set", "Without a size, Jobs get no PVC.",
                $"Set `{field}.ScratchSize`, too.");
        }
    }

    /// <summary>Checks the backup storage in the argument <paramref name="argument"/>.</summary>
    public static void Target(string argument, RedisBackupTarget target, Violations violations)
    {
        Check(
            nameof(target.Folder), target.Folder, RelativePath(), "a relative path",
            "Write names of letters, digits, dots, hyphens and underscores, separated by slashes.");
        switch (target)
        {
            case RedisBackupTarget.S3 s3:
                CheckName(nameof(s3.Bucket), s3.Bucket);
                Check(nameof(s3.Endpoint), s3.Endpoint, Url(), "a URL", "Begin it with https:// or http://.");
                if (s3.CaSecretName is not null)
                    violations.Check(s3.Endpoint, endpoint => CheckUsesTls(argument, endpoint, violations));
                break;
            case RedisBackupTarget.Gcs gcs:
                CheckName(nameof(gcs.Bucket), gcs.Bucket);
                break;
            case RedisBackupTarget.Azure azure:
                CheckName(nameof(azure.Account), azure.Account);
                CheckName(nameof(azure.Container), azure.Container);
                break;
            case RedisBackupTarget.Nfs nfs:
                Check(
                    nameof(nfs.Path), nfs.Path, AbsolutePath(), "an absolute path without spaces",
                    "Write it like /export/backups.");
                break;
        }

        void CheckName(string field, Input<string>? input) =>
            Check(field, input, Word(), "a plain name", "Write only the name, without a folder or \"://\".");

        void Check(string field, Input<string>? input, Regex valid, string expected, string remedy) =>
            violations.Check(input, value =>
            {
                if (!valid.IsMatch(value))
                    violations.AddMalformed($"{argument}.{field}", value, expected, remedy);
            });
    }

    private static void CheckUsesTls(string argument, string endpoint, Violations violations)
    {
        if (endpoint.StartsWith("http://", StringComparison.Ordinal))
        {
            violations.AddConflict(
                $"{argument}.CaSecretName", $"`{argument}.Endpoint` begins with http://",
                "Without TLS, no certificate is checked.", "Begin the endpoint with https://.");
        }
    }

    [GeneratedRegex(@"^\w[\w.-]*$")]
    private static partial Regex Word();

    [GeneratedRegex(@"^\w[\w.-]*(/\w[\w.-]*)*$")]
    private static partial Regex RelativePath();

    [GeneratedRegex(@"^/\S*$")]
    private static partial Regex AbsolutePath();

    [GeneratedRegex(@"^https?://\S+$")]
    private static partial Regex Url();
}
