using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A master with replicas, Sentinels that promote a replica when the master fails, and proxies with Services for writes
/// and reads, so that clients need no support for Sentinel. Members find their master by themselves, even after all of
/// them were unavailable. The outputs are known when everything works.
/// </summary>
public sealed class RedisSentinel : RedisComponent
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:RedisSentinel";

    /// <summary>Declares the Sentinel set.</summary>
    /// <param name="name">
    /// The Pulumi name, and the default of <see cref="RedisInfraArgs.Name"/>. It must be unique in the stack, so derive
    /// it from the name of your own component, if there is one: <c>$"{name}-cache"</c>.
    /// </param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public RedisSentinel(string name, RedisSentinelArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        args = Inputs.Copy(args);
        var target = this.Accept(RedisSentinelRules.Check(name, args), args, options);
        this.Warn(RedisSentinelRules.Warn(name, args));
        var scope = new RedisSentinelScope(args, target);

        RedisSentinelPreflight.Declare(scope, options);
        var external = SentinelExternal.Create(scope);
        var users = SentinelUsers.Create(scope, external);
        scope.Credentials = users.Credentials;
        var account = PodBuilder.Account(scope);
        SentinelServices.DeclarePolicies(scope);
        scope.AgentSecret = AgentFiles.Declare(scope);

        var takeover = TakeoverSteps.DeclareCheck(scope, scope.TakeoverDestination);
        var restore = RestoreJob.DeclareCheck(scope, scope.BackupSource);
        var backups = BackupJobs.DeclareChecks(scope, scope.BackupSource);

        var topology = SentinelWorkloads.Declare(scope, account);
        var filled = restore?.DeclareImport(topology) ?? topology;
        var sentinelService = SentinelServices.Sentinels(scope, filled);
        var proxyServices = SentinelProxies.Declare(scope, account, filled);
        var lastSteps = takeover.DeclareImport([sentinelService, .. proxyServices]);
        backups?.DeclareCronJobs();
        SentinelMonitoring.Declare(scope, topology);

        PublishBindings(scope, users, lastSteps);
        SetOutputs(scope, users.Members.Auth, external);
        takeover.DeclareAliases();
        if (scope.Args.Proxy is not null)
            Rollout.DeclareForProxies(scope, scope.ProxySelector);
        PreflightResources.DeclareLast(scope);
        scope.Inventory.AfterChildren(RegisterOutputs);
    }

    /// <summary>The address for reads: "host:port". Without proxies, the address of the Sentinels.</summary>
    [Output("readEndpoint")]
    public Output<string> ReadEndpoint { get; private set; } = null!;

    /// <summary>The address of the Sentinels, for clients that support Sentinel: "host:port".</summary>
    [Output("sentinelEndpoint")]
    public Output<string> SentinelEndpoint { get; private set; } = null!;

    /// <summary>The addresses of all Sentinels, with stable DNS names: "host:port".</summary>
    [Output("sentinelAddresses")]
    public Output<ImmutableArray<string>> SentinelAddresses { get; private set; } = null!;

    /// <summary>The name of the master in Sentinel.</summary>
    [Output("masterName")]
    public Output<string> MasterName { get; private set; } = null!;

    /// <summary>
    /// The connection string through Sentinel: "host:port,serviceName=…,keepAlive=10,password=…". It is a secret.
    /// StackExchange.Redis uses the same password for the Sentinels, so members and Sentinels must have the same
    /// password.
    /// </summary>
    [Output("sentinelConnectionString"), Secret]
    public Output<string> SentinelConnectionString { get; private set; } = null!;

    /// <summary>
    /// The address of the master for clients outside of the Kubernetes cluster: "host:port"; null without
    /// <see cref="RedisSentinelArgs.External"/>.
    /// </summary>
    [Output("externalEndpoint")]
    public Output<string?> ExternalEndpoint { get; private set; } = null!;

    /// <summary>
    /// The connection string for <see cref="ExternalEndpoint"/>; null without external access. It is a secret.
    /// </summary>
    [Output("externalConnectionString"), Secret]
    public Output<string?> ExternalConnectionString { get; private set; } = null!;

    /// <summary>The addresses of all members, with stable DNS names: "host:port".</summary>
    [Output("members")]
    public Output<ImmutableArray<string>> Members { get; private set; } = null!;

    /// <summary>The bindings lead to the proxies. Without proxies, they lead to the Sentinels.</summary>
    private void PublishBindings(RedisSentinelScope scope, SentinelUsers users, Resource[] lastSteps)
    {
        var hasProxies = scope.Args.Proxy is not null;
        var sentinels = SentinelAddressesOf(scope).Apply(addresses => string.Join(',', addresses));
        var bindings = hasProxies
            ? ServiceBinding.Create(users.Members, scope.Name, scope.Credentials.Port)
            : ServiceBinding.Create(users.Members, scope.SentinelName, SentinelPortOf(scope));
        bindings = bindings.Select(binding => binding with
        {
            MasterName = hasProxies ? null : scope.MasterName,
            ExtraKeys =
            [
                ("sentinels", sentinels),
                ("masterName", Output.Create(scope.MasterName)),
                .. users.SentinelBindingKeys(binding.User!),
            ],
            // Applications reach the shard of a twemproxy only through its proxies.
            HasSecret = !scope.IsNested,
        });
        Publish(scope, users.Members.Auth, [.. bindings], hasProxies ? "" : ServiceNameOption(scope), lastSteps);
    }

    /// <summary>Sets the outputs that only a Sentinel set has. They wait for the output Namespace.</summary>
    private void SetOutputs(RedisSentinelScope scope, RedisAuth auth, SentinelExternal external)
    {
        var credentials = scope.Credentials;
        MasterName = Namespace.Apply(_ => scope.MasterName);
        Members = Addresses(scope.Domain, scope.MemberPods, credentials.Port).After(Namespace);
        ReadEndpoint = scope.Args.Proxy is not null
            ? Namespace.Apply(ns => $"{scope.ReadName}.{ns}.svc:{credentials.Port}")
            : Endpoint;

        SentinelEndpoint = Namespace.Apply(ns => $"{scope.SentinelName}.{ns}.svc:{SentinelPortOf(scope)}");
        SentinelAddresses = SentinelAddressesOf(scope).After(Namespace);
        SentinelConnectionString = credentials.ConnectionString(
            auth, SentinelEndpoint.Apply(endpoint => endpoint + ServiceNameOption(scope)));

        var externalEndpoint = scope.Args.External is null ? null : external.Endpoint.After(Namespace);
        ExternalEndpoint = Inputs.OrNull(externalEndpoint);
        ExternalConnectionString = Inputs.OrNull(
            externalEndpoint is null ? null : credentials.ConnectionString(auth, externalEndpoint));
    }

    /// <summary>The option that makes StackExchange.Redis ask the Sentinels for the master.</summary>
    private static string ServiceNameOption(RedisSentinelScope scope) => $",serviceName={scope.MasterName}";

    private static int SentinelPortOf(RedisSentinelScope scope) =>
        scope.Credentials.Ports.ClientPort(SentinelDefaults.Port);

    private static Output<ImmutableArray<string>> SentinelAddressesOf(RedisSentinelScope scope) =>
        Addresses(scope.SentinelDomain, scope.SentinelPods, SentinelPortOf(scope));

    private static Output<ImmutableArray<string>> Addresses(
        Output<string> domain, IEnumerable<string> pods, int port) =>
        domain.Apply(name => pods.Select(pod => $"{pod}.{name}:{port}").ToImmutableArray());
}
