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

    /// <summary>
    /// Declares the proxies <paramref name="name"/> and their shards. This is also the name of the Service for clients.
    /// </summary>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public TwemproxyPool(string name, TwemproxyPoolArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        var (accepted, access) = this.Accept(TwemproxyValidation.Check(name, args), args, options);
        var spec = TwemproxySpec.From(name, args);
        this.Warn(TwemproxyValidation.Warn(name, args));

        var scope = new TwemproxyScope(this, args, spec, TwemproxyLayout.From(spec), accepted, access);
        scope = scope with { First = TwemproxyPreflight.Create(scope, options) };
        var auth = RedisAuth.Create(scope, args.Password, scope.Layout.AuthSecretName, Labels.Create(name, "auth"));
        scope = scope with { Credentials = TwemproxyUsers.Create(scope, auth) };
        var account = PodBuilder.Account(scope, args.Pod, Labels.Create(name, "account"));
        var names = ProxyServices.Shards(scope);
        scope = scope with { AgentSecret = AgentFiles.Declare(scope) };
        ProxyServices.Protect(scope);
        var takeover = ProxyServices.Takeover(scope);
        scope = takeover.After(scope);
        var restores = RingBackups.Restores(scope);
        scope = restores.Values.LastOrDefault()?.After(scope) ?? scope;
        var backups = RingBackups.Create(scope);
        scope = backups?.After(scope) ?? scope;
        var shards = scope.Layout.Rings.Select(ring =>
        {
            var topology = Ring(scope, ring, auth, [names, account]);
            return restores.GetValueOrDefault(ring.Spec.Name)?.Run(topology) ?? topology;
        }).ToList();
        var config = TwemproxyConfiguration.OfProxies(scope);
        // The proxies depend on the rings, because the shards tell a proxy which ring to use, and it is only ready when
        // it reaches one of them.
        var proxies = ProxyWorkload.Workload(scope, config, [account, .. shards]);
        ProxyServices.Stats(scope);
        var service = takeover.Run(ProxyServices.Client(scope, proxies))[0];
        backups?.Schedule();
        if (args.Monitoring is { } monitoring)
            ProxyMonitoring.Declare(scope, monitoring, proxies);

        const string Options = ",proxy=Twemproxy";
        var bindings = spec.Rings.Select(
            ring => new ServiceBinding(ring.Name, scope.Layout.ServiceName, ring.Port, User: null, auth.Password));
        Publish(scope, auth, [.. bindings], Options, service);
        Endpoints = Host.Apply(
            host => spec.Rings.ToImmutableDictionary(ring => ring.Name, ring => $"{host}:{ring.Port}"));
        // The same options for all pools, and the endpoint before them.
        ConnectionStrings = Output.Tuple(Endpoints, scope.Credentials.ConnectionString(auth, Output.Create(Options)))
            .Apply(pair => pair.Item1.ToImmutableDictionary(entry => entry.Key, entry => entry.Value + pair.Item2));
        Shards = service.Urn.Apply(_ => Output.All(scope.Layout.Rings.Select(ring => ShardsOf(scope, ring)))).Apply(
            rings => rings.Select((shards, i) => (scope.Layout.Rings[i].Spec.Name, Shards: shards))
                .ToImmutableDictionary(ring => ring.Name, ring => ring.Shards));
        StatsEndpoint = Namespace.Apply(ns => $"{scope.Layout.StatsName}.{ns}.svc:{spec.StatsPort}");
        ClusterChecks.Last(scope);
        RegisterOutputs();
    }

    /// <summary>The address for clients of each pool, by its name: "host:port".</summary>
    [Output("endpoints")]
    public Output<ImmutableDictionary<string, string>> Endpoints { get; private set; }

    /// <summary>
    /// The connection strings for StackExchange.Redis, by pool: "host:port,proxy=Twemproxy,password=…". They are
    /// secret.
    /// </summary>
    [Output("connectionStrings")]
    public Output<ImmutableDictionary<string, string>> ConnectionStrings { get; private set; }

    /// <summary>
    /// The addresses of all shards by pool, in the order of the ring and with stable DNS names: "host:port". For a
    /// shard with replicas, the addresses of all its servers, separated by commas.
    /// </summary>
    [Output("shards")]
    public Output<ImmutableDictionary<string, ImmutableArray<string>>> Shards { get; private set; }

    /// <summary>The address of the headless Service for the proxies' metrics, which are JSON: "host:port".</summary>
    [Output("statsEndpoint")]
    public Output<string> StatsEndpoint { get; private set; }

    private const int ShardPort = ServerDefaults.Port;

    private static Output<ImmutableArray<string>> ShardsOf(TwemproxyScope scope, RingLayout ring) => ring.HasReplicas
        ? Output.All(ring.Shards.Select(shard => ReplicatedShards.Members(scope, ring, shard)))
        : scope.Domain.Apply(domain => ring.Shards.Select(shard => $"{shard.Pod}.{domain}:{ShardPort}")
            .ToImmutableArray());

    private static Resource Ring(TwemproxyScope scope, RingLayout ring, RedisAuth auth, Resource[] ofPods)
    {
        var drain = new Drain(
            scope.ChildName($"{ring.Spec.Name}-drain"), RingActions.Args(scope, ring),
            scope.Guard(scope.Credentials.Secret));
        var args = RingActions.Args(scope, ring);
        IEnumerable<Resource> shards;
        if (ring.HasReplicas)
        {
            shards = ReplicatedShards.Create(scope, ring, auth, drain);
        }
        else
        {
            var config = TwemproxyConfiguration.OfShards(scope, ring);
            var set = ShardWorkloads.Create(scope, ring, config);
            args.Workloads = ServerSet.Digests([set]);
            Resource[] mounted =
                [config.Files, scope.Credentials.Secret, .. ofPods, .. ShardWorkloads.Exports(scope, ring, set)];
            var check = DataCheck.Create(
                $"{ring.Spec.Name}-data-check", [set],
                ServerConfig.CheckOf(scope, scope.ArgsOf(ring), ring.Shards.Length),
                [drain, .. mounted]);
            var servers = ShardWorkloads.Declare(scope, ring, set, drain, [check, .. mounted]);
            shards = [Rollout.Create(scope, $"{ring.Spec.Name}-rollout", check, [set], [servers])];
        }

        // A pool can be removed while its component stays.
        return new Topology(scope.ChildName($"{ring.Spec.Name}-topology"), args, scope.Guard([.. shards]));
    }
}
