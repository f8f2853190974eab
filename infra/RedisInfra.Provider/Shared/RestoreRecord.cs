using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Backups.Format;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The progress of a restore. It is stored in Kubernetes, because the Pulumi state doesn't record a killed update. It
/// is a Secret, because it decides what the Job runs and which servers it may fill.
/// </summary>
/// <param name="Request">What was declared: see <see cref="RestoreRequest.Describe"/>.</param>
/// <param name="Plan">The plan that the check made for this request.</param>
internal sealed record RestoreRecord(string Request, RestorePlan Plan)
{
    /// <summary>Its entry in the Secret.</summary>
    public const string Entry = "record";

    /// <summary>Whether a Job may have written keys.</summary>
    public bool HasBegun { get; init; }

    public bool IsFinished { get; init; }

    /// <summary>
    /// Whether this record stands in for one that was deleted. It has no plan, and only the DataImport can tell whether
    /// the restore has finished.
    /// </summary>
    public bool IsLost { get; init; }

    /// <summary>
    /// The summary of a restore that has failed after its first write, or that this restore has replaced before it
    /// finished; null if there is none.
    /// </summary>
    public string? Interrupted { get; init; }

    /// <summary>The record in a Secret; null if there is none.</summary>
    public static RestoreRecord? From(JsonObject? secret) =>
        BackupJson.Read<RestoreRecord>(secret.SecretText(Entry) ?? "");

    /// <summary>Whether the DataImport has to run a Job.</summary>
    public bool NeedsJob() => !IsFinished && !IsLost;

    /// <summary>The summary of the restore of which the servers may have only a part; null if there is none.</summary>
    public string? Unfinished()
    {
        if (IsFinished)
            return null;
        return Interrupted ?? (HasBegun ? Plan.Summary : null);
    }
}
