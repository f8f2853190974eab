using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>
/// A single Redis server on a persistent volume. It doesn't answer while its pod restarts; to avoid this, use a
/// <see cref="RedisSentinel"/> or a <see cref="RedisCluster"/>. The outputs are known when the server is ready.
/// </summary>
public sealed class RedisStandalone : RedisComponent
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:RedisStandalone";

    /// <summary>
    /// Declares the server <paramref name="name"/>, which is also the name of its Service. A preview shows what a crash
    /// can lose.
    /// </summary>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public RedisStandalone(string name, RedisStandaloneArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        var (accepted, access) = this.Accept(RedisStandaloneValidation.Check(name, args), args, options);
        var spec = RedisStandaloneSpec.From(name, args);
        this.Warn(SecurityWarnings.Check(args, RedisStandaloneValidation.Warn(spec)));
        var loss = Components.DataLoss.From(spec.Storage, spec.Persistence).Text;
        Log.Info($"{RedisStandaloneValidation.Where(name)}: {loss}.", this);

        var scope = new RedisStandaloneScope(this, args, spec, accepted, access);
        scope = scope with { First = RedisStandalonePreflight.Create(scope, options) };
        var users = ServerUsers.Create(scope, args, spec.AuthSecretName);
        scope = scope with
        {
            Credentials = PodCredentials.Create(
                scope, Labels.Text(spec.Selector), [SystemUser.Admin, .. scope.OptionalUsers], users.Lines,
                [(LiveSettings.File, LiveSettings.Render(scope, args))], args.SystemUsersRevision,
                tls: ServerTls.Create(scope, args.Tls, args.ClusterDomain, [spec.ServiceName, $"*.{spec.NodesName}"])),
        };
        var network = new NetworkPolicies(scope, args);
        network.Declare(
            "policy", name, Labels.Create(name, "policy"), Labels.Selector(name),
            network.Clients([args.Service.Type], ServerDefaults.Ports), scope.FromExporter(ServerDefaults.Ports),
            scope.FromJobs());
        scope = scope with { AgentSecret = AgentFiles.Declare(scope) };
        var takeover = new TakeoverSteps(
            scope, BackupTopology.Standalone, args, shards: 1, replicas: 0,
            TakeoverSteps.RouteOf(scope, spec.ServiceName, spec.ServerSelector));
        scope = takeover.After(scope);
        // The pod of a Deployment has no DNS name, so backups and the exporter use the Service.
        var host = HostOf(scope);
        (scope, var restore, var backups) = ServerBackups.Create(
            scope, args, BackupTopology.Standalone, host.Apply(own => Enumerable.Repeat((name, own), 1)));
        var config = VersionedConfig.Create(
            scope, "config", name, Labels.Create(name, "config"), "redis.conf",
            ServerConfig.Render(scope.Namespace, args),
            ServerConfig.Scripts);
        var server = RedisStandaloneWorkloads.Create(
            scope, config,
            [PodBuilder.Account(scope, args.Pod, Labels.Create(name, "account")), .. RedisStandaloneVolumes.Create(scope)]);
        var served = takeover.Run(ServiceOf(scope, restore is null ? server : Fill(scope, restore, server, host)));
        backups?.Schedule();
        MonitoringWatch.OfServers(
            scope, args, new Monitored(1, IsCluster: false, HasReplicas: false, !spec.Persistence.IsNone),
            RedisExporter.Route(scope, host), server);

        Publish(
            scope, users.Auth, [.. ServiceBinding.Create(users, spec.ServiceName, scope.Credentials.Port)], "", served);
        DataLoss = Output.Create(loss);
        ClusterChecks.Last(scope);
        RegisterOutputs();
    }

    /// <summary>The Service depends on the server, because it is only ready when it has an endpoint.</summary>
    private static Service ServiceOf(RedisStandaloneScope scope, Resource server)
    {
        var spec = scope.Spec;
        var args = ServiceBuilder.Client(
            scope.Args.Service, scope.Meta(spec.ServiceName, Labels.Create(scope.Name, "service")), spec.ServerSelector,
            scope.Credentials.Ports.OfService(),
            // There is no other server, so clients don't depend on the agent. A Deployment may have two pods.
            isAlwaysOpen: spec.Workload == RedisStandaloneWorkload.StatefulSet);
        return new Service(scope.ChildName("service"), args, scope.ForClients(server));
    }

    /// <summary>
    /// Declares the restore. The Service for clients comes later, so the Job has its own. It calls that by the name of
    /// the other one, which the certificate has.
    /// </summary>
    private static Resource Fill(RedisStandaloneScope scope, RestoreJob restore, Resource server, Output<string> host)
    {
        var name = scope.ChildName(RestoreJob.RoleOf(pool: null));
        var args = ServiceBuilder.Client(
            new() { IpFamilyPolicy = scope.Args.Service.IpFamilyPolicy },
            scope.Meta(name, Labels.Create(scope.Name, "restore")), scope.Spec.ServerSelector,
            scope.Credentials.Ports.OfService());
        var own = new Service($"{name}-service", args, scope.Child(server));
        // Mocks of users' tests may return no spec.
        return restore.Run(own, new() { Ip = own.Spec.Apply(spec => spec?.ClusterIP ?? ""), Hostnames = host });
    }

    /// <summary>
    /// The name of the Service. The preflight only checks the full name in a given certificate. All other certificates
    /// also have the name without the domain, which works in every Kubernetes cluster.
    /// </summary>
    private static Output<string> HostOf(RedisStandaloneScope scope) => scope.Args.Tls?.Secret is null
        ? Output.Format($"{scope.Spec.ServiceName}.{scope.Namespace}.svc")
        : Output.Format($"{scope.Spec.ServiceName}.{scope.Namespace}.svc.{scope.Args.ClusterDomain}");

    /// <summary>A description of the acknowledged writes that a crash can lose.</summary>
    [Output("dataLoss")]
    public Output<string> DataLoss { get; private set; }
}
