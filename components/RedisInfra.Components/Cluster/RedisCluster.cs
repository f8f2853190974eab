using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A Redis Cluster on Kubernetes. It creates the Kubernetes objects, forms the cluster and verifies it. The outputs are
/// known when the cluster works.
/// </summary>
public sealed class RedisCluster : RedisComponent
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:RedisCluster";

    /// <summary>Declares the cluster.</summary>
    /// <param name="name">
    /// The Pulumi name, and the default of <see cref="RedisInfraArgs.Name"/>. It must be unique in the stack, so derive
    /// it from the name of your own component, if there is one: <c>$"{name}-cache"</c>.
    /// </param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public RedisCluster(string name, RedisClusterArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        args = Inputs.Copy(args);
        var target = this.Accept(RedisClusterRules.Check(name, args), args, options);
        this.Warn(RedisClusterRules.Warn(name, args));
        var scope = new ClusterScope(args, target);

        ClusterPreflight.Declare(scope, options);
        var users = ServerUsers.Create(scope, args);
        var external = ClusterExternal.Create(scope);
        scope.Credentials = DeclareCredentials(scope, users, external);
        ClusterServices.DeclarePolicy(scope);
        scope.AgentSecret = AgentFiles.Declare(scope);

        var takeover = TakeoverSteps.DeclareCheck(scope, scope.TakeoverDestination);
        var restore = RestoreJob.DeclareCheck(scope, scope.BackupSource);
        var backups = BackupJobs.DeclareChecks(scope, scope.BackupSource);

        var members = ClusterWorkloads.Declare(scope);
        var serving = DeclareTopologyAndService(scope, members, restore);
        var lastStep = takeover.DeclareImport(serving)[0];
        backups?.DeclareCronJobs();
        var pods = scope.Layout.Members.Select(member => member.Pod).ToList();
        var monitored = MonitoringSpec.Members(scope, args, pods, masters: args.Shards, isCluster: true);
        MonitoringResources.Declare(scope, args.Monitoring, monitored, members.Rollout);

        SetOutputs(scope, users, external, lastStep);
        takeover.DeclareAliases();
        PreflightResources.DeclareLast(scope);
        scope.Inventory.AfterChildren(RegisterOutputs);
    }

    /// <summary>The addresses of all members, with stable DNS names: "host:port".</summary>
    [Output("members")]
    public Output<ImmutableArray<string>> Members { get; private set; } = null!;

    /// <summary>
    /// The addresses of all members for clients outside of the Kubernetes cluster: "host:port". Empty without
    /// <see cref="RedisClusterArgs.External"/>.
    /// </summary>
    [Output("externalMembers")]
    public Output<ImmutableArray<string>> ExternalMembers { get; private set; } = null!;

    /// <summary>
    /// The connection string for clients outside of the Kubernetes cluster; null without
    /// <see cref="RedisClusterArgs.External"/>. It is a secret.
    /// </summary>
    [Output("externalConnectionString"), Secret]
    public Output<string?> ExternalConnectionString { get; private set; } = null!;

    private static PodCredentials DeclareCredentials(ClusterScope scope, ServerUsers users, ClusterExternal external)
    {
        var args = scope.Args;
        var replica = args.Engine == RedisEngine.Valkey ? SystemUser.ValkeyClusterReplica : SystemUser.Replica;
        return PodCredentials.Declare(scope, new CredentialsContent
        {
            Pods = Labels.Text(scope.Selector),
            SystemUsers = [SystemUser.Admin, SystemUser.Provider, replica, .. scope.OptionalUsers],
            Users = users.Users,
            Tls = ServerTls.Create(scope, args.Tls, [scope.Name, $"*.{scope.NodesName}"], external.Hosts),
            ExternalAddresses = external.File,
        });
    }

    /// <summary>With a restore, the Service comes last, so that no client sees a half-filled cluster.</summary>
    /// <returns>The resource after which clients can use the cluster.</returns>
    private static Resource DeclareTopologyAndService(
        ClusterScope scope, ClusterWorkloads members, RestoreJob? restore)
    {
        if (restore is null)
        {
            var service = ClusterServices.Client(scope, members.Rollout);
            return ClusterActions.DeclareTopology(scope, members, service);
        }

        var topology = ClusterActions.DeclareTopology(scope, members);
        var restored = restore.DeclareImport(topology);
        return ClusterServices.Client(scope, restored);
    }

    private void SetOutputs(ClusterScope scope, ServerUsers users, ClusterExternal external, Resource lastStep)
    {
        var port = scope.Credentials.Port;
        var bindings = ServiceBinding.Create(users, scope.Name, port);
        Publish(scope, users.Auth, [.. bindings], options: "", lastStep);

        Members = scope.Domain.After(lastStep.Urn)
            .Apply(domain => scope.Layout.Members.Select(member => $"{member.Pod}.{domain}:{port}").ToImmutableArray());
        ExternalMembers = external.Endpoints.After(lastStep.Urn);
        var externalEndpoints = ExternalMembers.Apply(members => string.Join(',', members));
        ExternalConnectionString = Inputs.OrNull(
            scope.Args.External is null ? null : scope.Credentials.ConnectionString(users.Auth, externalEndpoints));
    }
}
