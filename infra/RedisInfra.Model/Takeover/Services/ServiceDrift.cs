namespace RedisInfra.Model.Takeover.Services;

/// <summary>A switched Service that somebody has since changed or deleted.</summary>
/// <param name="Service">The Service, as "namespace/name".</param>
/// <param name="Diversion">The other servers to which it leads; null if it leads to none that run.</param>
/// <param name="Version">The resourceVersion of the Service; null if the Service was deleted.</param>
public sealed record ServiceDrift(string Service, DivertedAlias? Diversion, string? Version = null);
