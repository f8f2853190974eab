using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>
/// Which backups of a deployment are held. Only Jobs can read the backup storage, so they leave this report in the
/// termination message of their agent, where <c>status</c> finds it.
/// </summary>
/// <param name="Time">When the backup storage was read.</param>
/// <param name="Held">The number of held backups.</param>
/// <param name="Text">Sentences about the newest drops; "" if no backup is held.</param>
public sealed record HoldReport(DateTimeOffset Time, int Held, string Text)
{
    /// <summary>The id of the newest held backup; null if no backup is held.</summary>
    public string? Newest { get; init; }

    /// <summary>What the retention of this Job has left; null if it left nothing, or didn't run.</summary>
    public RetentionReport? Retention { get; init; }

    /// <summary>The finding about the drops; null if no backup is held.</summary>
    public Diagnostic? ToDiagnostic(string where) => Newest is null
        ? null
        : SharedErrors.KeysDropped.At(
            where, Text, remedy: $"{SharedErrors.KeysDropped.Remedy} {AgentAdvice.ReleaseBackup(Newest)}.");
}
