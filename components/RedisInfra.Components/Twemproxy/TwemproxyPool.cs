using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Redis servers (shards) behind twemproxy (nutcracker). The proxies distribute the keys over the shards and store
/// nothing. The outputs are known when the proxies serve.
/// </summary>
public sealed class TwemproxyPool : RedisComponent
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:TwemproxyPool";

    /// <summary>Declares the proxies and their shards.</summary>
    /// <param name="name">
    /// The Pulumi name, and the default of <see cref="RedisInfraArgs.Name"/>. It must be unique in the stack, so derive
    /// it from the name of your own component, if there is one: <c>$"{name}-cache"</c>.
    /// </param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public TwemproxyPool(string name, TwemproxyPoolArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        args = Inputs.Copy(args);
        var target = this.Accept(TwemproxyPoolRules.Check(name, args), args, options);
        this.Warn(TwemproxyPoolRules.Warn(name, args));
        var scope = new TwemproxyScope(args, target);

        TwemproxyPreflight.Declare(scope, options);
        var password = UserPassword.OfDefaultUser(scope);
        var auth = RedisAuth.Create(scope, password, scope.LabelsOf(RedisAuth.Role));
        scope.Credentials = TwemproxyUsers.Declare(scope, password);
        var account = PodBuilder.Account(scope);
        var shardNames = ProxyServices.Shards(scope);
        scope.AgentSecret = AgentFiles.Declare(scope);
        ProxyServices.DeclareShardPolicy(scope);
        ProxyServices.DeclareProxyPolicy(scope);

        var takeover = TakeoverSteps.DeclareCheck(scope, scope.TakeoverDestination);
        var restores = RingBackups.DeclareRestoreChecks(scope);
        var backups = RingBackups.DeclareBackupChecks(scope);

        var rings = PoolShards.Declare(scope, auth, restores, neededByPods: [shardNames, account]);
        // The shards tell a proxy which ring to use, and a proxy is only ready when it reaches one of the shards.
        var proxies = new TwemproxyDeployment(scope, dependsOn: [account, .. rings]);
        var lastStep = takeover.DeclareImport(proxies.Service)[0];
        backups?.DeclareCronJobs();
        ProxyMonitoring.Declare(scope, proxies.Proxies);

        SetOutputs(scope, auth, lastStep);
        takeover.DeclareAliases();
        Rollout.DeclareForProxies(scope, scope.ProxySelector);
        PreflightResources.DeclareLast(scope);
        scope.Inventory.AfterChildren(RegisterOutputs);
    }

    /// <summary>The address for clients of each pool, by its name: "host:port".</summary>
    [Output("endpoints")]
    public Output<ImmutableDictionary<string, string>> Endpoints { get; private set; } = null!;

    /// <summary>
    /// The connection strings for StackExchange.Redis, by pool: "host:port,proxy=Twemproxy,…". The map is
    /// a secret.
    /// </summary>
    [Output("connectionStrings"), Secret]
    public Output<ImmutableDictionary<string, string>> ConnectionStrings { get; private set; } = null!;

    /// <summary>
    /// The addresses of all shards by pool, in the order of the ring and with stable DNS names: "host:port". For a
    /// shard with replicas, the addresses of all its servers, separated by commas.
    /// </summary>
    [Output("shards")]
    public Output<ImmutableDictionary<string, ImmutableArray<string>>> Shards { get; private set; } = null!;

    /// <summary>The address of the headless Service for the proxies' metrics, which are JSON: "host:port".</summary>
    [Output("statsEndpoint")]
    public Output<string> StatsEndpoint { get; private set; } = null!;

    private void SetOutputs(TwemproxyScope scope, RedisAuth auth, Resource lastStep)
    {
        var rings = scope.Rings;
        var bindings = rings.Select(
            ring => new ServiceBinding(ring.Name, scope.Name, ring.Args.Port, User: null, auth.Password));
        Publish(scope, auth, [.. bindings], TwemproxyDeployment.ProxyOption, lastStep);

        Endpoints = Host.Apply(
            host => rings.ToImmutableDictionary(ring => ring.Name, ring => $"{host}:{ring.Args.Port}"));
        // A connection string without an endpoint is the part that all pools share.
        var sharedOptions = scope.Credentials.ConnectionString(auth, Output.Create(TwemproxyDeployment.ProxyOption));
        ConnectionStrings = Output.Tuple(Endpoints, sharedOptions).Apply(values =>
        {
            var (endpoints, options) = values;
            return endpoints.ToImmutableDictionary(pool => pool.Key, pool => pool.Value + options);
        });
        Shards = scope.NamespaceDomain.After(lastStep.Urn)
            .Apply(domain => rings.ToImmutableDictionary(ring => ring.Name, ring => AddressesOf(ring, domain)));
        StatsEndpoint = scope.StatsEndpointIn(Namespace);
    }

    private static ImmutableArray<string> AddressesOf(RingLayout ring, string domain)
    {
        var shards = ring.Shards.Select(shard => shard.Hosts.Select(host => $"{host}.{domain}:{ServerDefaults.Port}"));
        return [.. shards.Select(members => string.Join(',', members))];
    }
}
