using System.Text.Json.Nodes;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Kubernetes;

namespace RedisInfra.Provider.Shared;

/// <summary>How far a restore has come.</summary>
internal enum RestoreStage
{
    /// <summary>The check has made a plan, and no Job has written keys for this plan.</summary>
    Planned,

    /// <summary>A Job may have written keys.</summary>
    Begun,

    Finished,

    /// <summary>
    /// The record stands in for a deleted record. It has no plan, and only the DataImport can tell whether the restore
    /// has finished.
    /// </summary>
    Lost,

    /// <summary>The record was lost before an update saw the restore finish. The next check makes a new plan.</summary>
    NeedsPlan,
}

/// <summary>
/// The progress of a restore. It is stored in Kubernetes, because the Pulumi state doesn't record a killed update. It
/// is a Secret, because it decides what the Job runs and which servers it may fill.
/// </summary>
/// <param name="Request">What was declared: see <see cref="RestoreRequest.Describe"/>.</param>
/// <param name="Plan">The plan that the check made for this request.</param>
/// <param name="Stage">How far the restore has come.</param>
internal sealed record RestoreRecord(string Request, RestorePlan Plan, RestoreStage Stage)
{
    /// <summary>Its entry in the Secret.</summary>
    public const string Entry = "record";

    /// <summary>
    /// The summary of a restore that has failed after its first write, or that this restore has replaced before it
    /// finished; null if there is none.
    /// </summary>
    public string? Interrupted { get; init; }

    /// <summary>The record in a Secret; null if there is none.</summary>
    public static RestoreRecord? From(JsonObject? secret) =>
        BackupJson.Read<RestoreRecord>(secret.SecretText(Entry) ?? "");

    /// <summary>Whether the DataImport has to run a Job.</summary>
    public bool NeedsJob() => Stage is RestoreStage.Planned or RestoreStage.Begun;

    /// <summary>Whether a Job may have written keys for this plan.</summary>
    public bool HasBegun() => Stage is RestoreStage.Begun or RestoreStage.Finished;

    /// <summary>The summary of the restore of which the servers may have only a part; null if there is none.</summary>
    public string? Unfinished() => Stage switch
    {
        RestoreStage.Finished => null,
        RestoreStage.Begun => Interrupted ?? Plan.Summary,
        _ => Interrupted,
    };
}
