using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;

namespace RedisInfra.Components;

/// <summary>Declares the Services for clients and for a restore, and the NetworkPolicy.</summary>
internal static class RedisStandaloneServices
{
    /// <summary>The Service depends on the server, because a Service is only ready when it has an endpoint.</summary>
    public static Service Client(RedisStandaloneScope scope, Resource server)
    {
        var args = ServiceBuilder.Client(
            scope.Args.Service, scope.Meta(scope.Name, scope.LabelsOf("service")), scope.ServerSelector,
            scope.Credentials.Ports.ServicePorts(),
            // A StatefulSet has no other server to send clients to, so the Service ignores the agent's readiness probe.
            // A Deployment may have two pods, so its Service needs the probe.
            isAlwaysOpen: scope.IsStatefulSet);
        return new Service(scope.ChildName("service"), args, scope.ForClients(server));
    }

    /// <summary>
    /// Declares the restore with a Service of its own, because the Service for clients comes later. A host alias lets
    /// the Job use the name of the Service for clients, which is the name in the certificate.
    /// </summary>
    public static Resource DeclareRestore(RedisStandaloneScope scope, RestoreJob restore, Resource server)
    {
        var name = scope.ObjectName(RestoreJob.RoleOf(pool: null));
        var args = ServiceBuilder.Client(
            new RedisServiceArgs { IpFamilyPolicy = scope.Args.Service.IpFamilyPolicy },
            scope.Meta(name, scope.LabelsOf("restore")), Labels.WithoutName(scope.ServerSelector),
            scope.Credentials.Ports.ServicePorts());
        var service = new Service(scope.ChildNameFor($"{name}-service"), args, scope.Child(server));
        // Mocks of users' tests may return no spec.
        var ip = service.Spec.Apply(spec => spec?.ClusterIP ?? "");
        return restore.DeclareImport(service, new HostAliasArgs { Ip = ip, Hostnames = scope.Host });
    }

    public static void DeclarePolicy(RedisStandaloneScope scope)
    {
        var network = new NetworkPolicies(scope);
        network.Declare(
            scope.Name, scope.Selector,
            network.Clients([scope.Args.Service.Type], ServerDefaults.Ports), scope.FromExporter(ServerDefaults.Ports),
            scope.FromJobs(), network.AgentMetrics());
    }
}
