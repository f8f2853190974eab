using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.Jobs;

namespace RedisInfra.Model.Backups.Restores;

/// <summary>The input record of a restore's DataImportCheck and DataImport.</summary>
/// <param name="Name">The name of the Job, and of the Secret with its record.</param>
/// <param name="Settings">The settings of the Job, with its <see cref="BackupSettings.Restore"/>.</param>
/// <param name="Pods">The label selector of the servers' pods.</param>
public sealed record RestoreSpec(string Name, BackupSettings Settings, string Pods)
{
    /// <summary>The value of the input <c>kind</c>.</summary>
    public const string Kind = "restore";

    /// <summary>The <c>kind</c> of the check that every deployment has. Its settings name no backup.</summary>
    public const string LockKind = "restoreLock";

    /// <summary>For that check: a string that differs whenever an update would move keys.</summary>
    public string? Layout { get; init; }

    /// <summary>For the check: the objects that the user must create.</summary>
    public IReadOnlyList<JobNeed> Needs { get; init; } = [];

    /// <summary>The declared limits of the Job.</summary>
    public JobLimits Limits { get; init; } = new();

    /// <summary>For the check: the label selector of the servers' PVCs; null if it is <see cref="Pods"/>.</summary>
    public string? Pvcs { get; init; }

    /// <summary>The image of the temporary server; null for the image of the deployment.</summary>
    public string? ServerImage { get; init; }

    /// <summary>The memory of the temporary server, as a Kubernetes quantity; null for the planned memory.</summary>
    public string? ServerMemory { get; init; }
}
