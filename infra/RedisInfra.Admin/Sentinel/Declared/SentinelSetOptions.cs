using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Admin.Sentinel.Declared;

/// <summary>Options for draining or verifying a declared set.</summary>
public sealed record SentinelSetOptions
{
    /// <summary>The time limit for waiting for Sentinel or a pod. 2 min by default.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Makes the agent of the master at this "host:port" switch over. Only a drain needs it.</summary>
    public Func<string, CancellationToken, Task> SwitchOver { get; init; } =
        (master, _) => throw new IOException($"{master} has no agent that could switch over");

    /// <summary>Receives each step before it is taken.</summary>
    public Action<SentinelSetStep> Step { get; init; } = _ => { };

    /// <summary>Receives reasons for waiting.</summary>
    public Action<string> Report { get; init; } = _ => { };
}
