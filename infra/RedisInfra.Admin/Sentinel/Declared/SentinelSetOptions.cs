using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>Options for draining or verifying a declared set.</summary>
public sealed record SentinelSetOptions
{
    /// <summary>The time limit for waiting for Sentinel or a pod. 2 min by default.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>The time limits of a switchover.</summary>
    public SwitchoverOptions Switchover { get; init; } = new();

    /// <summary>Receives each step before it is taken.</summary>
    public Action<SentinelSetStep> Step { get; init; } = _ => { };

    /// <summary>Receives reasons for waiting.</summary>
    public Action<string> Report { get; init; } = _ => { };
}
