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
    public Dictionary<string, string> ProxySelector => Labels.ProxySelector(Scope.Name);
}
