namespace RedisInfra.Model.Takeover.Services;

/// <summary>Where the Services that a takeover has switched lead.</summary>
public enum ClientRoute
{
    /// <summary>To the new deployment.</summary>
    Target,

    /// <summary>To no pod, so that old pods which ask a Service for their master don't find the target.</summary>
    Nowhere,

    /// <summary>To the old servers, as before the switch.</summary>
    Source,
}
