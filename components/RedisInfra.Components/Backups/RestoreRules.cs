using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Components;

/// <summary>The rules for <see cref="RedisRestoreArgs"/>, and what they need of the Kubernetes cluster.</summary>
internal static class RestoreRules
{
    /// <summary>
    /// A label has at most 63 characters, and the name of the plan Job is 9 characters longer than the name of the
    /// restore Job.
    /// </summary>
    private const int MaxJobNameLength = 54;
    private const int MinMebibytes = 64;

    public static void Check(IRedisServer server, string name, Violations violations)
    {
        if (server.Args.Restore is not { } args)
            return;
        var field = $"{server.Prefix}Restore";
        Source(field, args, violations);
        BackupRules.Jobs(field, args, violations);
        BackupRules.Target($"{field}.From", args.From, violations);
        ValueRules.Image($"{field}.ServerImage", args.ServerImage, violations);
        ValueRules.Size($"{field}.ServerMemory", "Redis", MinMebibytes, args.ServerMemory, violations);
        ValueRules.DerivedName(
            field, "Job", $"{name}-{RestoreJob.RoleOf(server.PoolName)}", MaxJobNameLength, violations);
    }

    private static void Source(string field, RedisRestoreArgs args, Violations violations)
    {
        var hasFiles = args.Files.Count > 0;
        if (args.Backup is null && !hasFiles)
        {
            violations.AddMissing(
                $"{field}.Backup", "A restore needs a backup or files.",
                $"Set `{field}.Backup` to an id or to latest, or set `{field}.Files`.");
        }

        if (args.Backup is not null && hasFiles)
            violations.AddConflict($"{field}.Files", $"`{field}.Backup` is set", "A restore has only one source.");
        if (args.EncryptionSecretName is not null && hasFiles)
        {
            violations.AddConflict(
                $"{field}.EncryptionSecretName", $"`{field}.Files` is set",
                "Plain files aren't signed, and a Job that has the key only loads signed backups.",
                $"If you trust the files, remove `{field}.EncryptionSecretName`. The key of the backups can stay.");
        }

        if (args.Backup is { } id && id != RestoreRequest.Latest && StoredBackup.TimeOf(id) is null)
        {
            violations.AddMalformed(
                $"{field}.Backup", id, "the id of a backup", "Write an id such as 20261227T120000Z-3f9a1c, or latest.");
        }

        violations.RequireUnique($"{field}.Files", args.Files);
        foreach (var path in args.Files.Where(path => !IsInside(path)))
        {
            violations.AddMalformed(
                $"{field}.Files", path, "a path inside the folder", "Write a relative path such as shard-0/dump.rdb.");
        }

        static bool IsInside(string path) => path.Split('/').All(part => part is not ("" or "." or ".."));
    }
}
