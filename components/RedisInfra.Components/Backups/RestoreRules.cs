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

    /// <param name="prefix">The text before the argument's name: <c>Pools["alpha"].</c>, or nothing.</param>
    /// <param name="args">The arguments; null if no restore is declared.</param>
    /// <param name="name">The name of the component.</param>
    /// <param name="pool">The name of the pool; null for other topologies.</param>
    /// <param name="violations">Receives the findings.</param>
    public static void Check(string prefix, RedisRestoreArgs? args, string name, string? pool, Violations violations)
    {
        if (args is null)
            return;
        var field = $"{prefix}Restore";
        Source(field, args, violations);
        BackupRules.Jobs(field, args, violations);
        BackupRules.Target($"{field}.From", args.From, violations);
        if (args.ServerImage is { } image)
            ValueRules.Image($"{field}.ServerImage", image, violations);
        if (args.ServerMemory is { } memory)
            ValueRules.Size($"{field}.ServerMemory", "Redis", MinMebibytes, memory, violations);
        ValueRules.DerivedName(field, "Job", $"{name}-{RestoreJob.RoleOf(pool)}", MaxJobNameLength, violations);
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
