using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Components;

/// <summary>
/// Declares the Services for the servers' DNS names, for clients, and optionally for each server, and the
/// NetworkPolicy.
/// </summary>
internal static class ZookeeperServices
{
    public static Service Servers(ZookeeperScope scope) => ServiceBuilder.DeclareNodes(
        scope, scope.Selector, scope.Args.Service.IpFamilyPolicy,
        ServiceBuilder.Port("client", ZookeeperServer.ClientPort),
        ServiceBuilder.Port("peer", ZookeeperServer.PeerPort),
        ServiceBuilder.Port("election", ZookeeperServer.ElectionPort));

    /// <summary>
    /// The Service for clients. It depends on the servers, because a Service is only ready when it has an endpoint.
    /// </summary>
    public static Service Client(ZookeeperScope scope, params Resource[] dependsOn) => new(
        scope.ChildName("service"),
        ServiceBuilder.Client(
            scope.Args.Service, scope.Meta(scope.Name, scope.LabelsOf("service")), scope.Selector,
            ClientPorts(scope)),
        scope.Child(dependsOn));

    /// <summary>Declares a Service for each server, if the arguments ask for such Services.</summary>
    public static void DeclarePerServer(ZookeeperScope scope, Topology topology)
    {
        if (scope.Args.ServerServices is not { } type)
            return;
        for (var ordinal = 0; ordinal < scope.Args.Servers; ordinal++)
            DeclareForServer(scope, ordinal, type, topology);
    }

    public static void DeclarePolicy(ZookeeperScope scope)
    {
        var network = new NetworkPolicies(scope);
        network.Declare(
            scope.Name, scope.Selector,
            NetworkPolicies.Pods(
                [scope.Selector], ZookeeperServer.ClientPort, ZookeeperServer.PeerPort,
                ZookeeperServer.ElectionPort, PodLayout.PeerPort),
            network.Clients(
                [scope.Args.Service.Type, scope.Args.ServerServices ?? RedisServiceType.ClusterIP],
                scope.Ports.Open(ZookeeperServer.ClientPort)),
            network.Metrics(scope.HasMetrics ? [ZookeeperDefaults.MetricsPort] : []));
    }

    /// <summary>Declares the monitoring. Metrics without monitoring only get the warning about closed ports.</summary>
    public static void DeclareMonitoring(ZookeeperScope scope, Topology topology)
    {
        if (scope.Args.Monitoring is { } args)
            MonitoringResources.Declare(scope, args, CreateMonitoringSpec(scope), topology);
        else if (scope.Args.Metrics)
            new NetworkPolicies(scope).WarnOfClosedMetrics();
    }

    /// <summary>The servers provide their metrics themselves, without an exporter.</summary>
    private static MonitoringSpec CreateMonitoringSpec(ZookeeperScope scope)
    {
        var source = new MetricsSource("", scope.Selector, ZookeeperDefaults.MetricsPort);
        var watched = new MonitoringSpec(
            [source],
            ns => ZookeeperAlerts.Create(scope.Name, ns, source.Series(scope.Name, ns), scope.Args.Servers))
        {
            AlertPrefix = "Zookeeper",
        };
        if (scope.Args.Storage is RedisStorage.Claims || scope.LogStorage is RedisStorage.Claims)
            watched = watched.WithVolumes([$"(data|log)-{scope.Name}-[0-9]+"]);
        return scope.Args.Tls?.Issuer is null ? watched : watched.WithCertificate(ServerTls.IssuedName(scope));
    }

    private static IEnumerable<ServicePortArgs> ClientPorts(ZookeeperScope scope) =>
        scope.Ports.ServicePorts("client", ZookeeperServer.ClientPort);

    private static void DeclareForServer(ZookeeperScope scope, int ordinal, RedisServiceType type, Topology topology)
    {
        var ports = ClientPorts(scope).ToList();
        // If both ports are open, the node port leads to the plain port, which is last in the list: clients still use
        // it.
        if (scope.Args.ServerNodePorts.Count > 0)
            ports[^1].NodePort = scope.Args.ServerNodePorts[ordinal];
        var args = new RedisServiceArgs
        {
            Type = type,
            IpFamilyPolicy = scope.Args.Service.IpFamilyPolicy,
        };
        _ = new Service(
            scope.ChildName($"service-{ordinal}"),
            ServiceBuilder.Client(
                args, scope.Meta(scope.Pods[ordinal], scope.LabelsOf("service")),
                ServiceBuilder.SelectPod(scope.Selector, scope.Pods[ordinal]), ports),
            scope.Child(topology));
    }
}
