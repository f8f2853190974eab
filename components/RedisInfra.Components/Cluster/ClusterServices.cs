using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Components;

/// <summary>
/// Declares the two Services, one for the pods' DNS names and one for clients, and the NetworkPolicy.
/// </summary>
internal static class ClusterServices
{
    /// <summary>
    /// The headless Service for the members' DNS names. They resolve before a pod is ready, because members must find
    /// one another while the cluster is formed or repaired.
    /// </summary>
    public static Service Headless(ClusterScope scope) => new(
        scope.ChildName("nodes"),
        ServiceBuilder.Headless(
            scope.Meta(scope.Layout.HeadlessName, "nodes"), Labels.Selector(scope.Spec.Name),
            scope.Args.Service.IpFamilyPolicy,
            [.. scope.Credentials.Ports.ServicePorts(), ServiceBuilder.Port("bus", RedisClusterDefaults.BusPort)]),
        scope.Child());

    /// <summary>
    /// The Service for clients. It depends on the workloads, because a Service is only ready when it has an endpoint.
    /// </summary>
    public static Service Client(ClusterScope scope, params Resource[] dependsOn) => new(
        scope.ChildName("service"),
        ServiceBuilder.Client(
            scope.Args.Service, scope.Meta(scope.Layout.ServiceName, "service"),
            Labels.WithSeed(Labels.Selector(scope.Spec.Name)), scope.Credentials.Ports.ServicePorts()),
        scope.ForClients(dependsOn));

    public static void DeclarePolicy(ClusterScope scope)
    {
        var network = new NetworkPolicies(scope);
        var members = Labels.Selector(scope.Name);
        network.Declare(
            "policy", scope.Name, Labels.Create(scope.Name, "policy"), members,
            NetworkPolicies.Pods(
                [members], [.. ServerDefaults.Ports, RedisClusterDefaults.BusPort, PodLayout.PeerPort]),
            network.Clients(
                [scope.Args.Service.Type, scope.Args.External?.Type ?? RedisServiceType.ClusterIP],
                ServerDefaults.Ports),
            scope.FromExporter(ServerDefaults.Ports), scope.FromJobs(), network.AgentMetrics());
    }
}
