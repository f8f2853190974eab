using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>
/// A Redis Cluster on Kubernetes. It creates the Kubernetes objects, forms the
/// cluster and verifies it. The outputs are known when the cluster works.
/// </summary>
public sealed class RedisCluster : RedisComponent
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:RedisCluster";

    /// <summary>
    /// Declares the cluster <paramref name="name"/>, which is also the name of the Service for clients.
    /// </summary>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public RedisCluster(string name, RedisClusterArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        var (accepted, access) = this.Accept(RedisClusterValidation.Check(name, args), args, options);
        var spec = RedisClusterSpec.From(name, args);
        this.Warn(RedisClusterValidation.WarnOfAttacks(args, RedisClusterValidation.Warn(spec)));

        var scope = new ClusterScope(this, args, spec, RedisClusterLayout.From(spec), accepted, access);
        scope = scope with { First = ClusterPreflight.Create(scope, options) };
        var users = ServerUsers.Create(scope, args, scope.Layout.AuthSecretName);
        var external = ClusterExternal.Create(scope);
        scope = scope with { Credentials = CredentialsOf(scope, users, external) };
        ClusterServices.Protect(scope);
        scope = scope with { AgentSecret = AgentFiles.Declare(scope) };
        var takeover = new TakeoverSteps(
            scope, BackupTopology.Cluster, args, spec.Shards, spec.ReplicasPerShard,
            TakeoverSteps.RouteOf(scope, scope.Layout.ServiceName, Labels.Selector(name)));
        scope = takeover.After(scope);
        (scope, var restore, var backups) = ServerBackups.Create(scope, args, BackupTopology.Cluster, scope.Hosts);
        var config = RedisClusterConfig.Create(scope);
        var headless = ClusterServices.Headless(scope);
        // The drain's output is the size of each StatefulSet, so no pod is deleted before its member has been removed.
        var drain = ClusterActions.DeclareDrain(scope, ClusterIps.Create(scope));
        var sets = ClusterWorkloads.Create(scope, config);
        var account = PodBuilder.Account(scope, args.Pod, Labels.Create(name, "account"));
        Resource[] files = [config.Files, scope.Credentials.Secret, account, .. ClusterWorkloads.Exports(scope)];
        var check = DataCheck.Create(
            "data-check", sets, ServerConfig.CheckOf(scope, args, spec.Shards), [drain, .. files]);
        var workloads = ClusterWorkloads.Declare(
            scope, sets, drain, [check, headless, ClusterMemberList.Create(scope, drain), .. files]);
        var rollout = Rollout.Create(scope, "rollout", check, sets, [.. workloads], args.ShardsAtOnce);
        var (topology, last) = Serve(scope, sets, drain, headless, [.. workloads], rollout, restore);
        last = takeover.Run(last)[0];
        backups?.Schedule();
        MonitoringWatch.OfServers(
            scope, args,
            new Monitored(
                scope.Layout.Members.Length, IsCluster: true, spec.ReplicasPerShard > 0, !spec.Persistence.IsNone),
            RedisExporter.Route(scope, scope.Layout.Members.Select(member => member.Pod), scope.Domain),
            [.. workloads]);

        Publish(
            scope, users.Auth, [.. ServiceBinding.Create(users, scope.Layout.ServiceName, scope.Credentials.Port)], "",
            last);
        Members = Output.Tuple(last.Urn, scope.Domain).Apply(pair => scope.Layout.Members
            .Select(member => $"{member.Pod}.{pair.Item2}:{scope.Credentials.Port}").ToImmutableArray());
        ExternalMembers = external.Endpoints.After(last.Urn);
        ExternalConnectionString = Inputs.OrNull(args.External is null ? null : scope.Credentials.ConnectionString(
            users.Auth, ExternalMembers.Apply(members => string.Join(',', members))));
        State = topology.State;
        Masters = topology.Masters;
        Replicas = topology.Replicas;
        SlotsAssigned = topology.SlotsAssigned;
        ClusterChecks.Last(scope);
        RegisterOutputs();
    }

    /// <summary>Forms the cluster, and declares its Service. With a restore, that comes last.</summary>
    private static (Topology Topology, Resource Last) Serve(
        ClusterScope scope, IReadOnlyList<ServerSet> sets, Drain drain, Resource headless, Resource[] workloads,
        Rollout rollout, RestoreJob? restore)
    {
        Resource[] early = restore is null ? [ClusterServices.Client(scope, workloads)] : [];
        var topology = ClusterActions.DeclareTopology(scope, sets, drain, [headless, rollout, .. early]);
        return (topology, restore is null ? topology : ClusterServices.Client(scope, [restore.Run(topology)]));
    }

    private static PodCredentials CredentialsOf(ClusterScope scope, ServerUsers users, ClusterExternal external) =>
        PodCredentials.Create(
        scope, Labels.Text(Labels.Selector(scope.Name)),
        [
            SystemUser.Admin, SystemUser.Provider,
            scope.Args.Engine == RedisEngine.Valkey ? SystemUser.ValkeyClusterReplica : SystemUser.Replica,
            .. scope.OptionalUsers,
        ],
        users.Lines,
        [(LiveSettings.File, LiveSettings.Render(scope, scope.Args))], scope.Args.SystemUsersRevision,
        tls: ServerTls.Create(
            scope, scope.Args.Tls, scope.Args.ClusterDomain,
            [scope.Layout.ServiceName, $"*.{scope.Layout.HeadlessName}"], external.Hosts),
        external: external.File);

    /// <summary>The addresses of all members, with stable DNS names: "host:port".</summary>
    [Output("members")]
    public Output<ImmutableArray<string>> Members { get; private set; }

    /// <summary>
    /// The addresses of all members for clients outside of the Kubernetes cluster: "host:port". Empty without
    /// <see cref="RedisClusterArgs.External"/>.
    /// </summary>
    [Output("externalMembers")]
    public Output<ImmutableArray<string>> ExternalMembers { get; private set; }

    /// <summary>
    /// The connection string for clients outside of the Kubernetes cluster; null without
    /// <see cref="RedisClusterArgs.External"/>. It is a secret.
    /// </summary>
    [Output("externalConnectionString")]
    public Output<string?> ExternalConnectionString { get; private set; }

    /// <summary>The state of the running cluster: "ok", or "degraded" if a member has failed.</summary>
    [Output("state")]
    public Output<string> State { get; private set; }

    /// <summary>The number of masters with slots in the running cluster.</summary>
    [Output("masters")]
    public Output<int> Masters { get; private set; }

    /// <summary>The number of replicas in the running cluster whose link is up.</summary>
    [Output("replicas")]
    public Output<int> Replicas { get; private set; }

    /// <summary>The number of slots with an owner in the running cluster: 16384.</summary>
    [Output("slotsAssigned")]
    public Output<int> SlotsAssigned { get; private set; }
}
