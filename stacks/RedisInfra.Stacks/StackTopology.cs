using Pulumi;
using RedisInfra.Components;

namespace RedisInfra.Stacks;

/// <summary>A value of the key <c>topology</c>, and its component.</summary>
/// <param name="Word">The value of the key, such as "cluster".</param>
/// <param name="Args">Creates the component's arguments, which the stack file's keys fill.</param>
/// <param name="Check">Checks the arguments.</param>
/// <param name="Declare">Declares the component; returns its endpoints.</param>
internal sealed record StackTopology(
    string Word, Func<ResourceArgs> Args, Func<string, ResourceArgs, Violations> Check,
    Func<string, ResourceArgs, ComponentResourceOptions, IEnumerable<StackEndpoint>> Declare)
{
    /// <summary>All topologies; the first is the default.</summary>
    public static IReadOnlyList<StackTopology> All { get; } =
    [
        Create<RedisClusterArgs>(
            "cluster", RedisClusterRules.Check,
            (name, args, options) =>
            {
                var cluster = new RedisCluster(name, args, options);
                return
                [
                    new StackEndpoint(
                        name, cluster.Endpoint, cluster.ConnectionString, KnownCa(args.Tls, cluster.CaCertificate)),
                    .. External(
                        name, args.External, cluster.ExternalMembers.Apply(string? (list) => string.Join(',', list)),
                        cluster.ExternalConnectionString),
                ];
            }),
        Create<TwemproxyPoolArgs>(
            "twemproxy", TwemproxyPoolRules.Check,
            (name, args, options) =>
            {
                var proxies = new TwemproxyPool(name, args, options);
                return args.Pools.Select(pool => new StackEndpoint(
                    $"{name}/{pool.Name}", proxies.Endpoints.Apply(pools => pools[pool.Name]),
                    proxies.ConnectionStrings.Apply(pools => pools[pool.Name]),
                    KnownCa(args.Tls, proxies.CaCertificate)));
            }),
        Create<RedisStandaloneArgs>(
            "standalone", RedisStandaloneRules.Check,
            (name, args, options) =>
            {
                var server = new RedisStandalone(name, args, options);
                return [new StackEndpoint(
                    name, server.Endpoint, server.ConnectionString, KnownCa(args.Tls, server.CaCertificate))];
            }),
        Create<RedisSentinelArgs>(
            "sentinel", RedisSentinelRules.Check,
            (name, args, options) =>
            {
                var set = new RedisSentinel(name, args, options);
                return
                [
                    new StackEndpoint(name, set.Endpoint, set.ConnectionString, KnownCa(args.Tls, set.CaCertificate)),
                    new StackEndpoint($"{name}/read", set.ReadEndpoint, null),
                    new StackEndpoint($"{name}/sentinel", set.SentinelEndpoint, set.SentinelConnectionString),
                    .. External(name, args.External, set.ExternalEndpoint, set.ExternalConnectionString),
                ];
            }),
        Create<ZookeeperEnsembleArgs>(
            "zookeeper", ZookeeperRules.Check,
            (name, args, options) =>
            {
                var ensemble = new ZookeeperEnsemble(name, args, options);
                return
                [
                    new StackEndpoint(
                        name, ensemble.Endpoint, ensemble.ConnectionString, KnownCa(args.Tls, ensemble.CaCertificate)),
                ];
            }),
    ];

    private static IEnumerable<StackEndpoint> External(
        string name, RedisExternalArgs? external, Output<string?> endpoint, Output<string?> connectionString) =>
        external is null ? [] : [new StackEndpoint($"{name}/external", endpoint!, connectionString!)];

    private static Output<string>? KnownCa(RedisTlsArgs? tls, Output<string?> caCertificate) =>
        tls is { SecretName: null } ? caCertificate.Apply(pem => pem!) : null;

    private static StackTopology Create<T>(
        string word, Func<string, T, Violations> check,
        Func<string, T, ComponentResourceOptions, IEnumerable<StackEndpoint>> declare)
        where T : ResourceArgs, new() =>
        new(
            word, () => new T(), (name, args) => check(name, (T)args),
            (name, args, options) => declare(name, (T)args, options));
}

/// <summary>An endpoint of a deployment, for the stack's outputs.</summary>
/// <param name="Name">The deployment's name, with a suffix such as "/read" when there are several endpoints.</param>
/// <param name="Endpoint">"host:port".</param>
/// <param name="ConnectionString">
/// The connection string for clients; null if the endpoint has no connection string of its own.
/// </param>
/// <param name="CaCertificate">
/// The CA that clients must trust; null without TLS, or if the certificate is in the user's Secret.
/// </param>
internal sealed record StackEndpoint(
    string Name, Output<string> Endpoint, Output<string>? ConnectionString, Output<string>? CaCertificate = null);
