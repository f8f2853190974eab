using System.Collections.Immutable;
using RedisInfra.Contract.Rollout;

namespace RedisInfra.Admin.Twemproxy.Moving;

/// <summary>Options for moving a ring's keys.</summary>
public sealed record RingMoveOptions
{
    /// <summary>Whether keys are moved or deleted. They are moved by default.</summary>
    public RingMoveMode Mode { get; init; } = RingMoveMode.Exact;

    /// <summary>The losses of keys that the user has allowed. None by default.</summary>
    public Consent Consent { get; init; } = new(Allowed: "", Change: "");

    /// <summary>
    /// The target duration of one MIGRATE: more keys at once are faster but block clients longer. 1 ms.
    /// </summary>
    public TimeSpan Budget { get; init; } = TimeSpan.FromMilliseconds(1);

    /// <summary>Most servers that send at once, apart from small batches of changed keys. 2.</summary>
    public int MaxSources { get; init; } = 2;

    /// <summary>Most bytes in one batch; a bigger value is sent alone. 8 MiB.</summary>
    public long MaxBatchBytes { get; init; } = 8 * 1024 * 1024;

    /// <summary>
    /// The longest pause of writers for copying the last changes before the old proxies are stopped. If the pause is
    /// too short, writers continue, and the switch is tried again later. 2 s by default.
    /// </summary>
    public TimeSpan MaxPause { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The time limit while clients write faster than keys are copied. Then the move stops without data loss. 10 min.
    /// </summary>
    public TimeSpan SettleTimeout { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>The timeout for each of the two steps of <see cref="IRingSwitch"/>. 2 min.</summary>
    public TimeSpan SwitchTimeout { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The declared number of replicas, by the name of a server. The replicas must have the keys before the old copies
    /// are deleted. For a server that isn't listed, the replicas that are connected at the start are expected. Empty by
    /// default.
    /// </summary>
    public IReadOnlyDictionary<string, int> Replicas { get; init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>
    /// The fingerprint of the preview, for pools whose servers store the ring. Nothing is changed if the current
    /// fingerprint differs. Null for no check.
    /// </summary>
    public string? ExpectedFingerprint { get; init; }

    /// <summary>The time to wait for another run at the same servers before refusing. 8 s.</summary>
    public TimeSpan WaitForOthers { get; init; } = TimeSpan.FromSeconds(8);

    /// <summary>Receives the progress several times a second.</summary>
    public Action<RingMoveProgress>? Progress { get; init; }

    /// <summary>Receives a message for each event: a step, a wait, a retry.</summary>
    public Action<string>? Report { get; init; }
}

/// <summary>The ways to treat keys that the new ring places at another server.</summary>
public enum RingMoveMode
{
    /// <summary>Move them, with their last acknowledged value and their remaining time to live.</summary>
    Exact,

    /// <summary>Delete them, so that no later change of the ring brings old values back.</summary>
    Cache,
}
