using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisRestoreArgs"/>, and what they need of the Kubernetes cluster.</summary>
internal static class RestoreRules
{
    /// <summary>A label has 63 characters, and the name of a plan's Job has 9 more than this one.</summary>
    private const int LongestJob = 54;
    private const int MinMebibytes = 64;

    /// <param name="args">The arguments; null if no restore is declared.</param>
    /// <param name="name">The name of the component.</param>
    /// <param name="pool">The name of the pool; null for other topologies.</param>
    /// <param name="found">Receives the findings.</param>
    public static void Check(RedisRestoreArgs? args, string name, string? pool, Violations found)
    {
        if (args is null)
            return;
        var field = $"{(pool is null ? "" : RingValidation.Prefix(pool))}Restore";
        Source(field, args, found);
        BackupRules.Jobs(field, args, found);
        BackupRules.Target($"{field}.From", args.From, found);
        if (args.ServerImage is { } image)
            ValueRules.Image($"{field}.ServerImage", image, found);
        if (args.ServerMemory is { } memory)
            ValueRules.Memory($"{field}.ServerMemory", "Redis", MinMebibytes, memory, found);
        if ($"{name}-{RestoreJob.RoleOf(pool)}" is { Length: > LongestJob } job)
        {
            found.Add(
                "RI2711", $"{field} needs the Job \"{job}\"", $"its name can have {LongestJob} characters",
                $"Shorten the name by {job.Length - LongestJob}");
        }
    }

    /// <summary>Adds the images and the permissions to a preflight, if a restore is declared.</summary>
    public static void AddNeeds(PreflightArgs needs, string prefix, RedisRestoreArgs? args)
    {
        if (args is null)
            return;
        BackupRules.AddNeeds(needs, $"{prefix}Restore", args, args.From);
        if (args.ServerImage is { } image)
            needs.Images.Add(PreflightBuilder.Image($"{prefix}Restore.ServerImage", image));
    }

    private static void Source(string field, RedisRestoreArgs args, Violations found)
    {
        if (args is { Backup: null, Files: [] } or { Backup: not null, Files: [_, ..] })
        {
            found.Add(
                "RI2709", $"{field} has {(args.Backup is null ? "no backup and no files" : "a backup and files")}",
                "it needs one of them", $"Set {field}.Backup to an id or to latest, or set {field}.Files");
        }

        if (args is { Files: [_, ..], EncryptionSecret: not null })
        {
            found.Add(
                "RI2709", $"{field} has files and an encryption key",
                "plain files aren't signed, and a Job that has the key only loads signed backups",
                $"If you trust the files, remove {field}.EncryptionSecret. The key of the backups can stay");
        }

        if (args.Backup is not (null or RestoreRequest.Latest) and var id && StoredBackup.TimeOf(id) is null)
        {
            found.Add(
                "RI2710", $"{field}.Backup = \"{id}\"", "that is no id of a backup",
                "Write an id such as 20261227T120000Z-3f9a1c, or latest");
        }

        foreach (var same in args.Files.GroupBy(path => path).Where(same => same.Count() > 1 || !IsInside(same.Key)))
        {
            found.Add(
                "RI2710", $"{field}.Files has \"{same.Key}\"",
                IsInside(same.Key) ? "it has it more than once" : "that is no path in the folder",
                "Name each file once, with a relative path such as shard-0/dump.rdb");
        }

        static bool IsInside(string path) => path.Split('/').All(part => part is not ("" or "." or ".."));
    }
}
