using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Backups.Restores;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// An unfinished restore. It is stored in Kubernetes, where backups, updates and other users find it. It is a Secret,
/// because it decides what the Job runs and which servers it may fill.
/// </summary>
/// <param name="Request">What was declared (<see cref="RestoreRequest.Describe"/>), or the command's options.</param>
/// <param name="Plan">The plan for this request.</param>
internal sealed record RestoreRecord(string Request, RestorePlan Plan) : IDocument
{
    /// <summary>Its entry in the Secret.</summary>
    public const string Entry = "record";

    /// <summary>Whether a Job may have written keys.</summary>
    public bool HasBegun { get; init; }

    /// <summary>What <c>redisinfra restore</c> has chosen; null for the restore of a stack file.</summary>
    public RestoreChoice? Choice { get; init; }
}
