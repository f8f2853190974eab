using Pulumi;
using Pulumi.Kubernetes.Core.V1;

namespace RedisInfra.Components;

/// <summary>
/// Declares the Services for the shards' DNS names, for clients, and for the proxies' metrics, and the NetworkPolicies.
/// </summary>
internal static class ProxyServices
{
    public const string StatsPortName = "stats";

    /// <summary>
    /// The headless Service for the DNS names of all shards. The names resolve before a shard is ready: nutcracker
    /// blocks all requests while it resolves a name, so it must not retry during the whole start of a shard.
    /// </summary>
    public static Service Shards(TwemproxyScope scope) => ServiceBuilder.DeclareNodes(
        scope, scope.Selector, policy: null, ServiceBuilder.Port("redis", ServerDefaults.Port));

    /// <summary>
    /// The Service for clients. It depends on the proxies, because a Service is only ready when it has an endpoint.
    /// </summary>
    public static Service Client(TwemproxyScope scope, params Resource[] dependsOn) => new(
        scope.ChildName("service"),
        ServiceBuilder.Client(
            scope.Args.Service, scope.Meta(scope.Name, Labels.ForPods(scope.ProxySelector)),
            scope.ProxySelector,
            scope.Pools.Select(pool => ServiceBuilder.Port(pool.Name, pool.Args.Port, pool.PodPort))),
        scope.ForClients(dependsOn));

    /// <summary>
    /// The headless Service for the metrics of each proxy. The Service for clients doesn't include the metrics port,
    /// because it would return the metrics of a random proxy, and could make them public.
    /// </summary>
    public static Service Stats(TwemproxyScope scope) => new(
        scope.ChildName("stats"),
        ServiceBuilder.Headless(
            scope.Meta(scope.StatsName, Labels.ForPods(scope.ProxySelector)), scope.ProxySelector,
            policy: null, ServiceBuilder.Port(StatsPortName, scope.Args.Proxy.StatsPort)),
        scope.Child());

    /// <summary>Clients only use the proxies. Shards copy keys to one another when the ring changes.</summary>
    public static void DeclareShardPolicy(TwemproxyScope scope)
    {
        var network = new NetworkPolicies(scope);
        network.Declare(
            scope.NodesName, scope.Selector,
            NetworkPolicies.Pods([scope.Selector, scope.ProxySelector], ServerDefaults.Ports),
            scope.FromExporter(ServerDefaults.Ports), scope.FromJobs(), network.AgentMetrics());
    }

    /// <summary>A policy can't name the hosts of other people's servers.</summary>
    public static void DeclareProxyPolicy(TwemproxyScope scope)
    {
        var network = new NetworkPolicies(scope) { MayConnectAnywhere = !scope.HasShards };
        network.Declare(
            scope.ProxyName, scope.ProxySelector,
            network.Clients([scope.Args.Service.Type], scope.Pools.Select(pool => pool.PodPort)),
            network.Metrics(scope.Args.Proxy.StatsPort), network.AgentMetrics());
    }
}
