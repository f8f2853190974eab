using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// Decides what a failed test restore says about its backup. A recorded failure keeps a backup from being restored as
/// the latest one, so only bytes that were read and are bad count against a backup.
/// </summary>
/// <param name="Place">The folder of the backups.</param>
/// <param name="BackupId">The tested backup.</param>
/// <param name="Findings">Why restores of its files have failed.</param>
public sealed record TestFailure(string Place, string BackupId, IReadOnlyList<Diagnostic> Findings)
{
    /// <summary>The summary to record as a failed test; null if nothing is known against the backup.</summary>
    public string? Damage => Findings.FirstOrDefault(IsDamage) is { } damage ? $"{damage.Where}: {damage.Text}" : null;

    /// <summary>
    /// Whether a finding is about the deployment's settings, so that other files can still be tested.
    /// </summary>
    public static bool ExceedsDeployment(Diagnostic finding) =>
        finding.Is(SharedErrors.KeysDoNotFit) || finding.Is(AgentErrors.KeyTooLarge)
        || finding.Is(AgentErrors.LibraryConflict);

    /// <summary>The findings with which the Job fails. The last one says what follows for the backup.</summary>
    public IReadOnlyList<Diagnostic> Report() => [.. Findings.Distinct().Select(WithoutAdviceForRestores), Verdict()];

    private static bool IsDamage(Diagnostic finding) => finding.Is(SharedErrors.FileDamaged);

    /// <summary>A test has no arguments of a restore, and up doesn't continue it.</summary>
    private static Diagnostic WithoutAdviceForRestores(Diagnostic finding)
    {
        if (finding.Is(AgentErrors.LibraryConflict))
            return finding with { Remedy = "Load the same version on all masters, and take a new backup." };

        var advisesRestore = IsDamage(finding) || ExceedsDeployment(finding) || finding.Is(SharedErrors.RestoreStopped)
            || finding.Is(AgentErrors.FileDoesNotLoad);
        return advisesRestore ? finding with { Remedy = "" } : finding;
    }

    private Diagnostic Verdict()
    {
        if (Damage is not null)
            return AgentErrors.TestRestoreFailed.At(Place, $"Backup {BackupId} is damaged, and has failed its test.");
        if (Findings.Any(ExceedsDeployment))
        {
            return AgentErrors.BackupDoesNotFit.At(
                Place, $"Backup {BackupId} can't be restored into the deployment as it is declared now.");
        }

        return AgentErrors.TestUnfinished.At(Place, $"The test restore of backup {BackupId} hasn't finished.");
    }
}
