using Pulumi;

namespace RedisInfra.Components;

/// <summary>What a Sentinel set gets from the twemproxy pool that has it as a shard.</summary>
/// <param name="Scope">The scope of the pool.</param>
/// <param name="Ring">The value of <see cref="Labels.Ring"/> for the shard's servers.</param>
/// <param name="Drain">The pool's drain, which all objects of the shard wait for.</param>
/// <param name="Auth">The password of the pool's clients.</param>
/// <param name="Credentials">The users of the pool's servers.</param>
internal sealed record EnclosingPool(
    RedisScope Scope, string Ring, Resource Drain, RedisAuth Auth, PodCredentials Credentials)
{
    /// <summary>The Rollouts of the pool's shards that are declared so far. Each shard adds its own.</summary>
    public List<Rollout> Rollouts { get; } = [];

    /// <summary>How many shards may restart a pod at the same time.</summary>
    public required int MaxUnavailable { get; init; }

    /// <summary>The pace of the next shard. The Rollouts form <see cref="MaxUnavailable"/> chains.</summary>
    public Rollout.Pace NextPace() =>
        new() { After = Rollouts.Count < MaxUnavailable ? [] : [Rollouts[^MaxUnavailable]] };

    public Dictionary<string, string> ProxySelector => Labels.ProxySelector(Scope.Name);
}
