using Pulumi;
using RedisInfra.Model.Backups;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>
/// Declares the takeover and the aliases of a component. The check comes before the servers. The takeover comes when
/// all else works, and before the outputs that let new clients in.
/// </summary>
internal sealed class TakeoverSteps
{
    private readonly RedisScope _scope;
    private readonly Output<AliasRoutes> _routes;
    private readonly Output<TakeoverRequest>? _request;
    private readonly Input<string>? _ofSentinels;
    private readonly Resource? _check;

    /// <summary>Declares the check. It waits for all that is declared so far.</summary>
    /// <param name="scope">The component's scope, with its credentials.</param>
    /// <param name="topology">Its topology.</param>
    /// <param name="server">The arguments of its servers.</param>
    /// <param name="shards">The number of its masters.</param>
    /// <param name="replicas">The number of replicas of each master.</param>
    /// <param name="data">Its Service for writes; null if it has none.</param>
    /// <param name="sentinels">The Service of its Sentinels, the name of their master, and their password.</param>
    public TakeoverSteps(
        RedisScope scope, BackupTopology topology, IRedisServer server, int shards, int replicas, AliasRoute? data,
        (AliasRoute Route, string MasterName, Input<string>? Password)? sentinels = null)
    {
        var args = scope.Shared;
        (_scope, _ofSentinels) = (scope, sentinels?.Password);
        _routes = Output.Tuple(scope.Namespace, args.ClusterDomain.ToOutput()).Apply(place =>
            new AliasRoutes(args.Aliases, place.Item1, place.Item2, data, sentinels?.Route)
            {
                IsRehearsal = args.TakeOver is { Rehearse: true },
            });
        if (args.TakeOver is not { } source)
            return;
        _request = Output.Tuple(
            scope.Namespace, ServerConfig.ValuesOf(scope.Namespace, server), server.MaxMemoryPolicy.ToOutput(),
            args.Image.ToOutput()).Apply(values =>
            {
                var (place, config, policy, image) = values;
                var version = Vulnerabilities.VersionOf(image);
                var isValkey = args.Engine == RedisEngine.Valkey;
                return RequestOf(source, place, new()
                {
                    Name = $"{scope.Parent.GetType().Name} \"{scope.Name}\"",
                    Topology = topology,
                    ReplicasPerShard = replicas,
                    Memory = config.Budget.Data * shards,
                    Databases = RestoreJob.DatabasesOf(topology, config.Extra),
                    Policy = policy,
                    // The official images of Redis 8 have modules, and so may an unknown one.
                    HasModules = server.Modules.Count > 0 || version is null || (!isValkey && version.Major >= 8),
                    ExpiresFields = version is null || version >= (isValkey ? new(9, 0) : new Version(7, 4)),
                    HasOwnCa = args.Tls is { Secret: null, Issuer: null },
                    MasterName = sentinels?.MasterName,
                    Users = [.. (args as RedisServerArgs)?.Users.Select(user => user.Name) ?? []],
                });
            });
        _check = new DataImportCheck(scope.ChildName("takeover-check"), Args(), scope.Child([.. scope.Children]));
    }

    /// <summary>A Service as an alias copies it. Its ports are those of <see cref="ServerPorts.OfService"/>.</summary>
    public static AliasRoute RouteOf(
        RedisScope scope, string service, Dictionary<string, string> selector, string podPort = "redis",
        int number = ServerDefaults.Port, int? secure = null)
    {
        var name = podPort == "sentinel" ? podPort : "redis";
        return new(
            service, selector,
            [
                .. scope.Credentials.Ports.Open(number).Select(port => port == number
                    ? new ServicePort(name, port, $"{port}") : new($"{name}-tls", port, $"{secure ?? port}")),
            ],
            podPort);
    }

    /// <summary>The scope for all that is declared later: it waits for the check.</summary>
    public T After<T>(T scope) where T : RedisScope => _check is null ? scope : scope with { First = _check };

    /// <summary>Declares the takeover and the aliases, after all that is declared so far.</summary>
    /// <param name="served">The last steps of the component without them.</param>
    /// <returns>Its last steps with them.</returns>
    public Resource[] Run(params Resource[] served)
    {
        if (_check is not null)
            served = [new DataImport(_scope.ChildName("takeover"), Args(), _scope.Child([.. _scope.Children]))];
        if (_scope.Aliases.Count == 0)
            return served;
        var args = new SpecArgs<AliasRoutes>(_routes) { Kubernetes = _scope.Kubernetes };
        return [new Aliases(_scope.ChildName("aliases"), args, _scope.Child(served))];
    }

    private static TakeoverRequest RequestOf(RedisTakeOverArgs source, string place, TakeoverTarget target) =>
        new(source.Namespace ?? place)
        {
            Service = source.Service,
            Nodes = source.Nodes,
            NutcrackerFile = source.NutcrackerFile,
            Deployment = source.Deployment,
            Pool = source.Pool,
            MasterName = source.MasterName,
            User = source.User,
            Tls = source.Tls,
            TlsSecret = source.TlsSecret,
            Rehearse = source.Rehearse,
            WritersStopped = source.WritersStopped,
            AllowClientChanges = source.AllowClientChanges,
            MaxPause = source.MaxPause,
            Target = target,
        };

    private DataImport.Args Args()
    {
        var own = _scope.Shared;
        var source = own.TakeOver!;
        var spec = Output.Tuple(_request!, _routes).Apply(values => new TakeoverSpec(values.Item1, values.Item2));
        var args = DataImport.Args.Create(TakeoverSpec.Kind, spec);
        args.Kubernetes = _scope.Kubernetes;
        args.Password = Hidden(source.Password ?? own.Password);
        args.SentinelPassword = Hidden(source.SentinelPassword);
        args.OwnPasswords = AllOf(own.Password, own.PreviousPassword);
        args.OwnSentinelPasswords = AllOf(_ofSentinels);
        return args;

        static InputList<string> AllOf(params Input<string>?[] passwords) =>
            Output.CreateSecret(Output.All(passwords.OfType<Input<string>>()));

        static Output<string> Hidden(Input<string>? password) => Output.CreateSecret(Inputs.Text(password));
    }
}
