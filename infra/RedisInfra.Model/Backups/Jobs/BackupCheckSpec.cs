using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Errors;
using RedisInfra.Contract.Rollout;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Backups.Jobs;

/// <summary>A reason for which a change that can be rolled back goes on without its backup.</summary>
/// <param name="Error">The error with which the backup fails.</param>
/// <param name="Reason">A clause.</param>
public sealed record BackupObstacle(DiagnosticDescriptor Error, string Reason, string Remedy)
{
    public static BackupObstacle BrokenServers { get; } = new(
        SharedErrors.NoConsistentSnapshot, "servers are broken",
        "Repair the servers with their old version and without consent codes first.");

    public static BackupObstacle UnfinishedRestore { get; } = new(
        SharedErrors.RestoreUnfinished, "a restore is unfinished",
        "First run redisinfra restore NAME to continue it, or redisinfra restore NAME --abandon to give it up.");
}

/// <summary>The input record of a BackupCheck: the backups as they will be after this update.</summary>
/// <param name="Name">The name of the CronJob that takes the backups.</param>
/// <param name="Settings">The settings of its Jobs.</param>
/// <param name="Pods">The label selector of the servers' pods.</param>
public sealed record BackupCheckSpec(string Name, BackupSettings Settings, string Pods)
{
    /// <summary>The objects that the user must create.</summary>
    public IReadOnlyList<JobNeed> Needs { get; init; } = [];

    /// <summary>A digest that changes with the cloud identity of the Job's ServiceAccount.</summary>
    public string Identity { get; init; } = "";

    /// <summary>The declared limits of the Jobs.</summary>
    public JobLimits Limits { get; init; } = new();

    /// <summary>The bytes of memory that the servers in the pod of a test restore request together.</summary>
    public long TestMemory { get; init; }

    /// <summary>
    /// The declared fingerprint of the key, or <see cref="BackupKey.None"/>; null if none is declared.
    /// </summary>
    public string? KeyFingerprint { get; init; }

    /// <summary>Whether a backup is taken before a risky change.</summary>
    public bool BeforeChanges { get; init; } = true;

    /// <summary>The consent codes of the servers; null if there are none.</summary>
    public string? AllowDataLoss { get; init; }

    /// <summary>
    /// Decides about a change before which no backup is possible. The change goes ahead if it can be rolled back,
    /// because the old version can still read the files.
    /// </summary>
    /// <returns>Null if the change may go ahead; otherwise the refusal, with its consent code.</returns>
    public Diagnostic? RefusalWithoutBackup(BackupSettings running, BackupObstacle obstacle)
    {
        var old = ServerVersion.OfImage(running.Image);
        var next = ServerVersion.OfImage(Settings.Image);
        var isReadable = old is not null && next is not null && old.CanRead(next);
        var isCache = Consent.Words(AllowDataLoss ?? "").Contains(Consent.Always);
        var mayLoseKeys = Settings.Consent != "" && Settings.Consent != running.Consent && !isCache;
        if ((running.Image == Settings.Image || isReadable) && !mayLoseKeys)
            return null;

        var finding = obstacle.Error.At(
            Settings.Deployment, $"The backup before this change may not be possible, because {obstacle.Reason}.",
            cause: "The change may lose keys, or write files that the old version can't read.", obstacle.Remedy);
        var consent = new Consent(AllowDataLoss ?? "", Consent.Next(running.Consent, [running.Image, Settings.Image]));
        return consent.Refusal(new Risk(RiskKind.Doubt, finding));
    }

    /// <summary>The size of the backup before a change. The old servers may have more data than the new.</summary>
    public JobSize? SizeBefore(BackupSettings running)
    {
        var memory = new[] { Settings, running }.Max(settings => settings.Size?.DataBytes);
        return memory is { } bytes ? Limits.ForBackup(bytes) : null;
    }
}
