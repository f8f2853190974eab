using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>Notices that a replica which was cut off has become a master before it has caught up. Pure.</summary>
internal sealed record StalePromotion
{
    public static StalePromotion None { get; } = new();

    /// <summary>When that has last happened; null if it hasn't.</summary>
    public DateTimeOffset? At { get; private init; }

    /// <summary>Whether the replica was cut off, and hasn't got its master's writes since.</summary>
    private bool IsStale { get; init; }

    /// <param name="hasCurrentLink">Whether the replica gets its master's writes.</param>
    /// <param name="isCutOff">Whether its master may be taking writes that don't reach it.</param>
    public StalePromotion AsReplica(bool hasCurrentLink, bool isCutOff) =>
        this with { IsStale = !hasCurrentLink && (IsStale || isCutOff) };

    public StalePromotion AsMaster(DateTimeOffset now) => IsStale ? new() { At = now } : this;

    /// <summary><see cref="At"/>, if it is within <see cref="HealthReport.PromotionWindow"/>; else null.</summary>
    public DateTimeOffset? Recent(DateTimeOffset now) => now - At <= HealthReport.PromotionWindow ? At : null;
}
