using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>
/// Declares the Services, one for the Sentinels' DNS names and three for clients, and the NetworkPolicies.
/// </summary>
internal static class SentinelServices
{
    /// <summary>The headless Service of the Sentinels.</summary>
    public static Service SentinelNames(RedisSentinelScope scope) => new(
        scope.ChildName("sentinel-nodes"),
        ServiceBuilder.Headless(
            scope.Meta(scope.SentinelNodesName, Labels.ForPods(scope.SentinelSelector)), scope.SentinelSelector,
            scope.Args.SentinelService.IpFamilyPolicy,
            scope.Credentials.Ports.ServicePorts("sentinel", SentinelDefaults.Port)),
        scope.Child());

    /// <summary>
    /// The Service for clients that support Sentinel. It depends on the Sentinels, because a Service is only ready when
    /// it has an endpoint.
    /// </summary>
    public static Service Sentinels(RedisSentinelScope scope, params Resource[] dependsOn) => new(
        scope.ChildName("sentinel-service"),
        ServiceBuilder.Client(
            scope.Args.SentinelService, scope.Meta(scope.SentinelName, Labels.ForPods(scope.SentinelSelector)),
            scope.SentinelSelector,
            scope.Credentials.Ports.ServicePorts("sentinel", SentinelDefaults.Port)),
        scope.ForClients(dependsOn));

    /// <summary>The Service that leads to the master.</summary>
    public static Service Write(RedisSentinelScope scope, RedisServiceArgs args, params Resource[] dependsOn) => new(
        scope.ChildName("service"),
        ServiceBuilder.Client(
            args, scope.Meta(scope.Name, Labels.ForPods(scope.ProxySelector)),
            scope.ProxySelector,
            scope.Credentials.Ports.ServicePorts(secure: SentinelDefaults.WriteTlsPort)),
        scope.ForClients(dependsOn));

    /// <summary>The Service that leads to the replicas.</summary>
    public static Service Read(RedisSentinelScope scope, RedisServiceArgs args, params Resource[] dependsOn) => new(
        scope.ChildName("read-service"),
        ServiceBuilder.Client(
            args, scope.Meta(scope.ReadName, Labels.ForPods(scope.ProxySelector)),
            Labels.WithoutComponent(scope.ProxySelector),
            scope.Credentials.Ports.ServicePorts(
                plain: SentinelDefaults.ReadPort, secure: SentinelDefaults.ReadTlsPort)),
        scope.ForClients(dependsOn));

    /// <summary>
    /// Declares who may connect. Clients that support Sentinel get the address of the master from a Sentinel, and then
    /// connect to it directly.
    /// </summary>
    public static void DeclarePolicies(RedisSentinelScope scope)
    {
        var members = scope.Selector;
        var sentinels = scope.SentinelSelector;
        var proxies = scope.ProxySelector;
        var network = new NetworkPolicies(scope);
        network.Declare(
            scope.Name, members,
            NetworkPolicies.Pods([members, sentinels, proxies], ServerDefaults.Ports),
            NetworkPolicies.Pods([members, sentinels], PodLayout.PeerPort),
            NetworkPolicies.Pods([proxies], PodLayout.ProbePort),
            network.Clients([], ServerDefaults.Ports), scope.FromExporter(ServerDefaults.Ports), scope.FromJobs(),
            network.AgentMetrics());
        network.Declare(
            scope.SentinelName, sentinels,
            NetworkPolicies.Pods([members, sentinels], [.. SentinelDefaults.Ports, PodLayout.PeerPort]),
            scope.Args.Pool is { } pool ? NetworkPolicies.Pods([pool.ProxySelector], PodLayout.ProbePort) : null,
            network.Clients([scope.Args.SentinelService.Type], SentinelDefaults.Ports),
            scope.FromExporter(SentinelDefaults.Ports));
        if (scope.Args.Proxy is { } proxy)
        {
            network.Declare(
                scope.ProxyName, proxies,
                network.Clients(
                    [proxy.WriteService.Type, scope.Args.External?.Type ?? RedisServiceType.ClusterIP],
                    ServerDefaults.Port, SentinelDefaults.WriteTlsPort),
                network.Clients(
                    [proxy.ReadService.Type], SentinelDefaults.ReadPort, SentinelDefaults.ReadTlsPort));
        }
    }
}
