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
    /// The Pulumi name, and the default of <see cref="ComponentArgs.Name"/>. It must be unique in the stack, so derive
    /// it from the name of your own component, if there is one: <c>$"{name}-cache"</c>.
    /// </param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public RedisStandalone(string name, RedisStandaloneArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        args = ExistingPassword.Resolve(this, args);
        var scope = Validate(name, args, options);

        RedisStandalonePreflight.Declare(scope, options);
        var users = ServerUsers.Create(scope, args, scope.Spec.AuthSecretName);
        scope.Credentials = DeclareCredentials(scope, users);
        RedisStandaloneServices.DeclarePolicy(scope);
        scope.AgentSecret = AgentFiles.Declare(scope);

        var takeover = TakeoverSteps.DeclareCheck(scope, scope.TakeoverDestination);
        var restore = RestoreJob.DeclareCheck(scope, scope.BackupSource);
        var backups = BackupJobs.DeclareChecks(scope, scope.BackupSource);

        var server = RedisStandaloneWorkloads.Declare(scope);
        var filled = restore is null ? server : RedisStandaloneServices.DeclareRestore(scope, restore, server);
        var service = RedisStandaloneServices.Client(scope, filled);
        var lastSteps = takeover.DeclareImportAndAliases(service);
        backups?.DeclareCronJobs();
        DeclareMonitoring(scope, server);

        SetOutputs(scope, users, lastSteps);
        ClusterChecks.DeclareLast(scope);
        RegisterOutputs();
    }

    /// <summary>A description of the acknowledged writes that a crash can lose.</summary>
    [Output("dataLoss")]
    public Output<string> DataLoss { get; private set; } = null!;

    private RedisStandaloneScope Validate(string name, RedisStandaloneArgs args, ComponentResourceOptions? options)
    {
        var target = this.Accept(RedisStandaloneValidation.Check(name, args), args, options);
        var spec = RedisStandaloneSpec.From(args.Name ?? name, args);
        var warnings = RedisStandaloneValidation.Warn(name, spec);
        SecurityWarnings.Check(args, warnings);
        ServerRules.WarnOfStorage("", args, warnings);
        this.Warn(warnings);
        Log.Info($"{RedisStandaloneValidation.Where(name)}: {DescribeDataLoss(spec)}.", this);
        return new RedisStandaloneScope(this, args, spec, target);
    }

    private static PodCredentials DeclareCredentials(RedisStandaloneScope scope, ServerUsers users) =>
        PodCredentials.Declare(scope, new CredentialsContent
        {
            Pods = Labels.Text(scope.Spec.Selector),
            SystemUsers = [SystemUser.Admin, .. scope.OptionalUsers],
            UserLines = users.Lines,
            Settings = [(LiveSettings.File, LiveSettings.Render(scope, scope.Args))],
            Tls = ServerTls.Create(scope, scope.Args.Tls, [scope.Spec.ServiceName, $"*.{scope.Spec.NodesName}"]),
        });

    private static void DeclareMonitoring(RedisStandaloneScope scope, Resource server)
    {
        var monitored = new MonitoredServers(
            Members: 1, IsCluster: false, HasReplicas: false, IsPersistent: !scope.Spec.Persistence.IsNone);
        string[] pvcs = scope.Spec.Storage is DataStorage.Claims ? [scope.Spec.PvcName] : [];
        MonitoringWatch.DeclareForServers(scope, monitored, RedisExporter.Route(scope, scope.Host), pvcs, server);
    }

    private static string DescribeDataLoss(RedisStandaloneSpec spec) =>
        Components.DataLoss.From(spec.Storage, spec.Persistence).Text;

    private void SetOutputs(RedisStandaloneScope scope, ServerUsers users, Resource[] lastSteps)
    {
        var bindings = ServiceBinding.Create(users, scope.Spec.ServiceName, scope.Credentials.Port);
        Publish(scope, users.Auth, [.. bindings], options: "", lastSteps);
        DataLoss = Output.Create(DescribeDataLoss(scope.Spec));
    }
}
