using RedisInfra.Model.Backups;

namespace RedisInfra.Provider.Backups;

/// <summary>
/// How far a restore has come. It is in the cluster, because the state knows nothing of a killed update, and in a
/// Secret, because it decides what the Job runs and which keys it overwrites.
/// </summary>
/// <param name="Request">What was declared: see <see cref="RestoreInputs.Request"/>.</param>
/// <param name="Plan">What that meant when it was checked.</param>
internal sealed record RestoreRecord(string Request, RestorePlan Plan)
{
    /// <summary>Whether a Job may have written keys.</summary>
    public bool HasBegun { get; init; }

    public bool IsFinished { get; init; }
}
