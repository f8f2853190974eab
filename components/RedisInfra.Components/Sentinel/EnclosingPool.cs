using Pulumi;

namespace RedisInfra.Components;

/// <summary>What a Sentinel set gets from the twemproxy pool that has it as a shard.</summary>
/// <param name="Component">The component of the pool.</param>
/// <param name="Name">The name of that component in Kubernetes.</param>
/// <param name="Ring">The value of <see cref="Labels.Ring"/> for the shard's servers.</param>
/// <param name="Drain">The pool's drain, which all objects of the shard wait for.</param>
/// <param name="Auth">The password of the pool's clients.</param>
/// <param name="Credentials">The users of the pool's servers.</param>
/// <param name="Proxies">The selector of the pool's proxies.</param>
/// <param name="RequirableKeys">The node labels over which pods must be spread.</param>
internal sealed record EnclosingPool(
    Resource Component, string Name, string Ring, Resource Drain, RedisAuth Auth, PodCredentials Credentials,
    Dictionary<string, string> Proxies, RequirableKeys? RequirableKeys);
