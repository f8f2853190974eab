using RedisInfra.Contract.Documents;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups;

/// <summary>A line of the agent's log in a Job.</summary>
/// <param name="Decision">What the agent does.</param>
/// <param name="Reason">Why, or the result.</param>
public sealed record LogLine(string Decision, string Reason) : IDocument
{
    /// <summary>The decisions with which a Job ends.</summary>
    public const string Done = "done";
    public const string Fail = "fail";

    /// <summary>The last decision of a Job that has failed because it can't use the backup storage.</summary>
    public const string Unreachable = "unreachable";

    /// <summary>The decision of a Job that waits for a tunnel: see <see cref="BackupTransfer"/>.</summary>
    public const string Listen = "listen";

    /// <summary>
    /// The findings with which the agent has failed; <see cref="Reason"/> then has them as text. After a success, they
    /// are warnings beside the result.
    /// </summary>
    public IReadOnlyList<Diagnostic> Diagnostics { get; init; } = [];

    /// <summary>In a termination message, the held backups; null if the Job hasn't looked for them.</summary>
    public HoldReport? Holds { get; init; }

    /// <summary>Whether the Job ends with this line.</summary>
    public bool IsLast => Decision is Done or Fail or Unreachable;
}
