using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A single Redis server on a persistent volume. It doesn't answer while its pod restarts; to avoid this, use a
/// <see cref="RedisSentinel"/> or a <see cref="RedisCluster"/>. The outputs are known when the server is ready.
/// </summary>
public sealed class RedisStandalone : RedisComponent
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:RedisStandalone";

    /// <summary>Declares the server. A preview shows what a crash can lose.</summary>
    /// <param name="name">
    /// The Pulumi name, and the default of <see cref="RedisInfraArgs.Name"/>. It must be unique in the stack, so derive
    /// it from the name of your own component, if there is one: <c>$"{name}-cache"</c>.
    /// </param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public RedisStandalone(string name, RedisStandaloneArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        args = Inputs.Copy(args);
        var target = this.Accept(RedisStandaloneRules.Check(name, args), args, options);
        this.Warn(RedisStandaloneRules.Warn(name, args));
        var scope = new RedisStandaloneScope(args, target);
        var dataLoss = DataLoss.Describe(args.Server.Storage, args.Server.Persistence);
        Log.Info($"{scope.Subject}: {dataLoss}.", this);

        RedisStandalonePreflight.Declare(scope, options);
        var users = ServerUsers.Create(scope, args);
        scope.Credentials = DeclareCredentials(scope, users);
        RedisStandaloneServices.DeclarePolicy(scope);
        scope.AgentSecret = AgentFiles.Declare(scope);

        var takeover = TakeoverSteps.DeclareCheck(scope, scope.TakeoverDestination);
        var restore = RestoreJob.DeclareCheck(scope, scope.BackupSource);
        var backups = BackupJobs.DeclareChecks(scope, scope.BackupSource);

        var server = RedisStandaloneWorkloads.Declare(scope);
        var filled = restore is null ? server : RedisStandaloneServices.DeclareRestore(scope, restore, server);
        var service = RedisStandaloneServices.Client(scope, filled);
        var lastSteps = takeover.DeclareImport(service);
        backups?.DeclareCronJobs();
        DeclareMonitoring(scope, server);

        var bindings = ServiceBinding.Create(users, scope.Name, scope.Credentials.Port);
        Publish(scope, users.Auth, [.. bindings], options: "", lastSteps);
        takeover.DeclareAliases();
        PreflightResources.DeclareLast(scope);
        scope.Inventory.AfterChildren(RegisterOutputs);
    }

    private static PodCredentials DeclareCredentials(RedisStandaloneScope scope, ServerUsers users) =>
        PodCredentials.Declare(scope, new CredentialsContent
        {
            Pods = Labels.Text(scope.PodSelector),
            SystemUsers = [SystemUser.Admin, .. scope.OptionalUsers],
            Users = users.Users,
            Tls = ServerTls.Create(scope, scope.Args.Tls, [scope.Name, $"*.{scope.NodesName}"]),
        });

    private static void DeclareMonitoring(RedisStandaloneScope scope, Resource server)
    {
        var monitored = new MonitoredServers(
            Members: 1, Masters: 1, IsCluster: false, IsPersistent: !scope.Args.Server.Persistence.IsNone);
        string[] pvcs = scope.Args.Server.Storage is RedisStorage.Claims ? [scope.PvcName] : [];
        var watched = MonitoringSpec.Servers(scope.Name, monitored, Exporter.Route(scope, scope.Host));
        MonitoringResources.Declare(scope, scope.Args.Monitoring, watched.WithVolumes(pvcs), server);
    }
}
