using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>
/// Declares the two Services, one for the pods' DNS names and one for clients, and the NetworkPolicy.
/// </summary>
internal static class ClusterServices
{
    public static Service Headless(ClusterScope scope) => ServiceBuilder.DeclareNodes(
        scope, scope.Selector, scope.Args.Service.IpFamilyPolicy,
        [.. scope.Credentials.Ports.ServicePorts(), ServiceBuilder.Port("bus", RedisClusterDefaults.BusPort)]);

    /// <summary>
    /// The Service for clients. It depends on the workloads, because a Service is only ready when it has an endpoint.
    /// </summary>
    public static Service Client(ClusterScope scope, params Resource[] dependsOn) => new(
        scope.ChildName("service"),
        ServiceBuilder.Client(
            scope.Args.Service, scope.Meta(scope.Name, scope.LabelsOf("service")),
            Labels.WithSeed(scope.Selector), scope.Credentials.Ports.ServicePorts()),
        scope.ForClients(dependsOn));

    public static void DeclarePolicy(ClusterScope scope)
    {
        var network = new NetworkPolicies(scope);
        var members = scope.Selector;
        network.Declare(
            scope.Name, members,
            NetworkPolicies.Pods(
                [members], [.. ServerDefaults.Ports, RedisClusterDefaults.BusPort, PodLayout.PeerPort]),
            network.Clients(
                [scope.Args.Service.Type, scope.Args.External?.Type ?? RedisServiceType.ClusterIP],
                ServerDefaults.Ports),
            scope.FromExporter(ServerDefaults.Ports), scope.FromJobs(), network.AgentMetrics());
    }
}
