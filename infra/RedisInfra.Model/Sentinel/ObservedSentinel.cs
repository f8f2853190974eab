using System.Collections.Immutable;

namespace RedisInfra.Model.Sentinel;

/// <summary>The state of one Sentinel for one master.</summary>
/// <param name="Endpoint">The address at which the Sentinel was asked: "host:port".</param>
public sealed record ObservedSentinel(string Endpoint)
{
    /// <summary>The reason why the Sentinel couldn't be asked; null if it answered.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether the Sentinel refused the password.</summary>
    public bool IsDenied { get; init; }

    /// <summary>The Sentinel's own id, which it keeps when it restarts.</summary>
    public string Id { get; init; } = "";

    /// <summary>Whether the Sentinel watches a master with that name.</summary>
    public bool IsWatching { get; init; }

    /// <summary>The master's address as it reports it; "" if it watches none.</summary>
    public string Master { get; init; } = "";

    /// <summary>The master's flags: <c>master</c>, <c>s_down</c>, <c>failover_in_progress</c>, …</summary>
    public ImmutableArray<string> MasterFlags { get; init; } = [];

    /// <summary>Number of Sentinels that must agree that the master is down.</summary>
    public int Quorum { get; init; }

    /// <summary>The Sentinel's options for this master, named as in <c>SENTINEL SET</c>.</summary>
    public ImmutableDictionary<string, string> Settings { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The other Sentinels that this Sentinel knows.</summary>
    public ImmutableArray<KnownInstance> Sentinels { get; init; } = [];

    /// <summary>The replicas that this Sentinel knows.</summary>
    public ImmutableArray<KnownInstance> Replicas { get; init; } = [];

    /// <summary>The error of <c>SENTINEL CKQUORUM</c>; null for none.</summary>
    public string? QuorumProblem { get; init; }
}

/// <summary>A replica or another Sentinel as one Sentinel reports it.</summary>
/// <param name="Endpoint">"host:port".</param>
/// <param name="Id">The instance's run id, which a Sentinel keeps when it restarts. "" if unknown yet.</param>
/// <param name="Flags">The instance's flags, as Sentinel writes them: <c>slave</c>, <c>sentinel</c>, <c>s_down</c>,
/// …</param>
public sealed record KnownInstance(string Endpoint, string Id, ImmutableArray<string> Flags)
{
    /// <summary>A replica's priority, as last reported to that Sentinel.</summary>
    public int Priority { get; init; } = 100;

    /// <summary>The time since the instance last answered a ping of that Sentinel, which sends one a second.</summary>
    public TimeSpan Silence { get; init; }

    /// <summary>Whether that Sentinel considers it down.</summary>
    public bool IsDown => Flags.Contains("s_down") || Flags.Contains("o_down");
}
