namespace RedisInfra.Components;

/// <summary>Declares the Secrets of proxies and shards.</summary>
internal static class TwemproxyConfiguration
{
    /// <summary>The files of the proxies: nutcracker.yml without the password, and scripts.</summary>
    public static VersionedConfig OfProxies(TwemproxyScope scope) => VersionedConfig.Create(
        scope, "proxy-config", scope.Layout.ProxyName, Labels.ForTwemproxy(scope.Name), "nutcracker.yml",
        scope.Domain.Apply(domain => NutcrackerConfig.Render(scope.Layout, domain)), NutcrackerConfig.Scripts);

    /// <summary>The files of a ring's shards: redis.conf.</summary>
    public static VersionedConfig OfShards(TwemproxyScope scope, RingLayout ring) => VersionedConfig.Create(
        scope, $"{ring.Spec.Name}-config", ring.WorkloadName, Labels.Create(scope.Name, "config", pool: ring.Spec.Name),
        "redis.conf", ServerConfig.Render(scope.Namespace, scope.ArgsOf(ring)), ServerConfig.Scripts);
}
