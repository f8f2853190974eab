using System.Text.RegularExpressions;
using Pulumi;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisBackupArgs"/>, and what they need of the Kubernetes cluster.</summary>
internal static partial class BackupRules
{
    /// <summary>Snapshots must begin at once, while writes are paused.</summary>
    public const string SyncDelay = "repl-diskless-sync-delay";

    private const int LongestCronJob = 52, MinMebibytes = 128;

    /// <param name="args">The arguments; null if no backups are declared.</param>
    /// <param name="name">The name of the component.</param>
    /// <param name="found">Receives the findings.</param>
    /// <param name="sources">The declared directives of its servers, or of those of each pool.</param>
    public static void Check(
        RedisBackupArgs? args, string name, Violations found,
        params IEnumerable<(string? Pool, InputMap<string> Config)> sources)
    {
        if (args is null)
            return;
        Schedule(nameof(args.Schedule), args.Schedule, found);
        Schedule(nameof(args.TestSchedule), args.TestSchedule, found);
        if (args is { KeepLast: < 1 } or { KeepDaily: < 0 } or { KeepWeekly: < 0 } or { KeepMonthly: < 0 })
        {
            found.Add(
                "RI2702", "Backups keeps too few backups", "the newest backup is always kept",
                "Set Backups.KeepLast to 1 or more, and the others to 0 or more");
        }

        Jobs("Backups", args, found);
        Target("Backups.To", args.To, found);
        foreach (var (pool, config) in sources)
        {
            if (BackupLayout.TestOf(BackupJobs.NameOf(name, pool)) is { Length: > LongestCronJob } longest)
            {
                found.Add(
                    "RI2705", $"Backups needs the CronJob \"{longest}\"",
                    $"Kubernetes allows {LongestCronJob} characters",
                    $"Shorten the name by {longest.Length - LongestCronJob}");
            }

            found.Check(config, directives =>
            {
                if (directives.Any(one => one.Key.Equals(SyncDelay, StringComparison.OrdinalIgnoreCase)
                    && one.Value.Trim() != "0"))
                {
                    found.Add(
                        "RI2706", $"{(pool is null ? "" : $"Pools[\"{pool}\"].")}Config sets \"{SyncDelay}\"",
                        "the snapshot of a backup must begin at once", "Remove it");
                }
            });
        }
    }

    /// <summary>Adds the image and the permissions to a preflight, if backups are declared.</summary>
    public static void AddNeeds(PreflightArgs needs, RedisBackupArgs? args)
    {
        if (args is null)
            return;
        needs.Rules.Add(PreflightBuilder.Made("batch", "cronjobs"));
        AddNeeds(needs, "Backups", args, args.To);
    }

    /// <summary>Adds what the Jobs of the argument <paramref name="field"/> need.</summary>
    public static void AddNeeds(PreflightArgs needs, string field, RedisJobArgs args, RedisBackupTarget target)
    {
        needs.Images.Add(PreflightBuilder.Image($"{field}.Image", args.Image));
        needs.Rules.Add(PreflightBuilder.Awaited("batch", "jobs"));
        needs.Rules.Add(PreflightBuilder.Rule("batch", ["jobs"], ["delete"]));
        needs.Rules.Add(PreflightBuilder.Rule("", ["pods/log", "persistentvolumeclaims"], ["get"]));
        if (target is RedisBackupTarget.Nfs)
            PreflightBuilder.AddVolumes(needs);
    }

    private static void Schedule(string field, string schedule, Violations found)
    {
        if (!CronSchedule.IsValid(schedule))
        {
            found.Add(
                "RI2701", $"Backups.{field} = \"{schedule}\"", "that is no schedule that comes every year",
                "Write minute, hour, day, month and weekday (0 to 6), such as \"30 4 * * *\"");
        }
    }

    /// <summary>Checks the Jobs of the argument <paramref name="field"/>.</summary>
    public static void Jobs(string field, RedisJobArgs args, Violations found)
    {
        ValueRules.Image($"{field}.Image", args.Image, found);
        ValueRules.Memory($"{field}.Resources.Memory", "rclone", MinMebibytes, args.Resources.Memory, found);
        if (args.Timeout < TimeSpan.FromMinutes(1) || args.Timeout > Retention.LongestRun / 2)
        {
            found.Add(
                "RI2703", FormattableString.Invariant($"{field}.Timeout = {args.Timeout.TotalSeconds:0.###} s"),
                "a Job needs time to start, and one that takes a day counts as abandoned", "Set it to 1 min to 12 h");
        }

        if (args is { ScratchSize: null, ScratchStorageClass: not null })
        {
            found.Add(
                "RI2707", $"{field}.ScratchStorageClass is set", "without a size, Jobs get no claim",
                $"Set {field}.ScratchSize, too");
        }
    }

    /// <summary>Checks the target in the argument <paramref name="argument"/>.</summary>
    public static void Target(string argument, RedisBackupTarget target, Violations found)
    {
        Check(
            nameof(target.Folder), target.Folder, RelativePath(),
            "names of letters, digits, dots, hyphens and underscores, separated by slashes");
        const string Bucket = "only a name, without a folder or \"://\"";
        switch (target)
        {
            case RedisBackupTarget.S3 s3:
                Check(nameof(s3.Bucket), s3.Bucket, Word(), Bucket);
                Check(nameof(s3.Endpoint), s3.Endpoint, Url(), "a URL that begins with https:// or http://");
                break;
            case RedisBackupTarget.Gcs gcs:
                Check(nameof(gcs.Bucket), gcs.Bucket, Word(), Bucket);
                break;
            case RedisBackupTarget.Azure azure:
                Check(nameof(azure.Account), azure.Account, Word(), Bucket);
                Check(nameof(azure.Container), azure.Container, Word(), Bucket);
                break;
            case RedisBackupTarget.Nfs nfs:
                Check(nameof(nfs.Path), nfs.Path, AbsolutePath(), "an absolute path without spaces");
                break;
        }

        void Check(string field, Input<string>? input, Regex valid, string form) => found.Check(input, value =>
        {
            if (!valid.IsMatch(value))
                found.Add("RI2704", $"{argument}.{field} = \"{value}\"", "that isn't valid", $"Write {form}");
        });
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
