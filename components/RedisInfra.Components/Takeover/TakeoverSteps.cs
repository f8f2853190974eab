using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Components;

/// <summary>
/// Declares the takeover and the aliases of a component. The check comes before the servers. The takeover comes when
/// everything else works, and before the outputs that let new clients in.
/// </summary>
internal sealed class TakeoverSteps(TopologyScope scope, TakeoverDestination destination)
{
    private static readonly Version s_firstRedisWithFieldExpiry = new(7, 4);
    private static readonly Version s_firstValkeyWithFieldExpiry = new(9, 0);

    /// <summary>Clients don't use the Sentinels of a twemproxy pool.</summary>
    private IEnumerable<(DeclaredLogin Login, UserPassword Password)> Logins =>
        scope.Credentials.Logins.Where(user => !user.Login.IsAtSentinels || destination.MasterName is not null);

    /// <summary>
    /// Declares the check, if a takeover is declared. It waits for all earlier children, and later ones wait for it.
    /// </summary>
    public static TakeoverSteps DeclareCheck(TopologyScope scope, TakeoverDestination destination)
    {
        var steps = new TakeoverSteps(scope, destination);
        if (scope.Args.Takeover is { } source)
        {
            var args = steps.ImportArgs(source);
            scope.LaterChildrenWaitFor(
                new DataImportCheck(scope.ChildName("takeover-check"), args, scope.ChildAfterAll()));
        }

        return steps;
    }

    /// <summary>
    /// Describes a Service so that an alias can copy it, with its <see cref="ServerPorts.ServicePorts"/>.
    /// </summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="service">The name of the Service.</param>
    /// <param name="selector">The selector of its pods.</param>
    /// <param name="podPort">The name of the pods' port.</param>
    /// <param name="plainPort">The port without TLS.</param>
    /// <param name="tlsTarget">The pods' port with TLS; null if it is the same as the Service's port.</param>
    public static AliasRoute RouteOf(
        TopologyScope scope, string service, Dictionary<string, string> selector, string podPort = "redis",
        int plainPort = ServerDefaults.Port, int? tlsTarget = null)
    {
        var name = podPort == "sentinel" ? podPort : "redis";
        var ports = scope.Credentials.Ports.Open(plainPort).Select(port => port == plainPort
            ? new ServicePort(name, port, $"{port}")
            : new ServicePort($"{name}-tls", port, $"{tlsTarget ?? port}"));
        return new AliasRoute(service, selector, [.. ports], podPort);
    }

    /// <summary>Declares the takeover, after all children that are declared so far.</summary>
    /// <param name="lastSteps">The last resources of the component without the takeover.</param>
    /// <returns>The last resources of the component with the takeover.</returns>
    public Resource[] DeclareImport(params Resource[] lastSteps) => scope.Args.Takeover is { } source
        ? [new DataImport(scope.ChildName("takeover"), ImportArgs(source), scope.ChildAfterAll())]
        : lastSteps;

    /// <summary>Declares the aliases. They follow the binding Secrets, and so the takeover.</summary>
    public void DeclareAliases()
    {
        if (scope.Aliases.Count == 0)
            return;

        // A rehearsal switches nothing, and an alias in another namespace is only a DNS name without endpoints.
        var isRehearsal = scope.Args.Takeover is { Rehearse: true };
        foreach (var alias in scope.Aliases.Where(alias => !isRehearsal && !alias.Contains('/')))
            scope.Inventory.Add(new DeclaredObject(Kinds.Service, alias) { IsAlias = true });

        var routes = Routes().Apply(declared => declared with { AllowDataLoss = scope.AllowDataLoss });
        var secrets = scope.ApplicationSecrets;
        var values = Output.All(secrets.Select(secret => secret.Files.Apply(
            files => files.ToDictionary(file => $"{secret.Role}/{file.Key}", file => file.Value))));
        var args = new Aliases.Args(routes)
        {
            Kubernetes = scope.Kubernetes,
            Secrets = Output.CreateSecret(values.Apply(all => all.SelectMany(files => files).ToImmutableDictionary())),
        };
        _ = new Aliases(scope.ChildName("aliases"), args, scope.Child([.. secrets.Select(secret => secret.Secret)]));
    }

    private DataImport.Args ImportArgs(RedisTakeoverArgs source)
    {
        var spec = Output.Tuple(Request(source), Routes()).Apply(parts => new TakeoverSpec(parts.Item1, parts.Item2));
        var args = DataImport.Args.Create(TakeoverSpec.Kind, spec);
        args.Kubernetes = scope.Kubernetes;
        args.Password = AsSecret(source.Password ?? scope.GivenPassword);
        args.SentinelPassword = AsSecret(source.SentinelPassword);
        args.OwnPasswords = new InputMap<string>();
        foreach (var (login, password) in Logins)
            args.OwnPasswords.Add(login.Key, Output.CreateSecret(password.Given));
        return args;
    }

    private Output<AliasRoutes> Routes() => Output
        .Tuple(scope.Namespace, scope.Args.ClusterDomain.ToOutput())
        .Apply(values =>
        {
            var (ns, clusterDomain) = values;
            return new AliasRoutes(
                scope.Aliases, ns, clusterDomain, destination.WriteRoute, destination.SentinelRoute)
            {
                IsRehearsal = scope.Args.Takeover is { Rehearse: true },
            };
        });

    private Output<TakeoverRequest> Request(RedisTakeoverArgs source) => Output
        .Tuple(Source(source), source.Nodes.ToOutput(), OrNull(source.User), OrNull(source.TlsSecretName), Target())
        .Apply(values =>
        {
            var (request, nodes, user, tlsSecret, target) = values;
            return request with
            {
                Nodes = nodes,
                User = user,
                Tls = source.Tls,
                TlsSecret = tlsSecret,
                Rehearse = source.Rehearse,
                WritersStopped = source.WritersStopped,
                AllowClientChanges = source.AllowClientChanges,
                AllowDataLoss = scope.AllowDataLoss ?? "",
                MaxPause = source.MaxPause,
                Target = target,
            };
        });

    /// <summary>The part of the request that names the old installation.</summary>
    private Output<TakeoverRequest> Source(RedisTakeoverArgs source) => Output
        .Tuple(
            source.Namespace?.ToOutput() ?? scope.Namespace, OrNull(source.Service), OrNull(source.NutcrackerFile),
            OrNull(source.Deployment), OrNull(source.Pool), OrNull(source.MasterName))
        .Apply(values =>
        {
            var (ns, service, file, deployment, pool, masterName) = values;
            return new TakeoverRequest(ns)
            {
                Service = service,
                NutcrackerFile = file,
                Deployment = deployment,
                Pool = pool,
                MasterName = masterName,
            };
        });

    private Output<TakeoverTarget> Target()
    {
        var server = destination.Server;
        var config = ServerConfig.ValuesOf(scope.Namespace, server);
        var target = Output.Tuple(config, scope.Args.Image.ToOutput())
            .Apply(values => Target(config: values.Item1, image: values.Item2));
        var admission = new NetworkPolicies(scope).DescribeClients(destination.WriteServiceTypes);
        var permissions = ServerUsers.DescribePermissions(scope.Args);
        var settings = DeclaredDirective.ValuesOf(server).Apply(directives => directives
            .Where(directive => ClientSettings.Defaults.ContainsKey(directive.Key))
            .Append(new(ClientSettings.Policy, server.Args.MaxMemoryPolicy.Word()))
            .ToDictionary());
        return Output.Tuple(target, admission, permissions, settings).Apply(values => values.Item1 with
        {
            Admission = values.Item2,
            Permissions = values.Item3,
            Settings = values.Item4,
        });
    }

    private TakeoverTarget Target(ServerConfigValues config, string image)
    {
        var args = scope.Args;
        var version = ImageVersions.VersionOf(image);
        var isValkey = args.Engine == RedisEngine.Valkey;
        var firstWithFieldExpiry = isValkey ? s_firstValkeyWithFieldExpiry : s_firstRedisWithFieldExpiry;
        return new TakeoverTarget
        {
            Name = scope.Subject,
            Deployment = scope.Name,
            Topology = destination.Topology,
            ReplicasPerShard = destination.ReplicasPerShard,
            Memory = config.Budget.Data * destination.Shards,
            Databases = config.DatabasesIn(destination.Topology),
            Modules = [.. destination.Server.Args.Modules.Select(module => module.Name)],
            MayHaveOtherTypes = version is null || (!isValkey && version.Major >= 8),
            ExpiresFields = version is null || version >= firstWithFieldExpiry,
            HasOwnCa = args.Tls is { SecretName: null, Issuer: null },
            MasterName = destination.MasterName,
            Logins = [.. Logins.Select(user => user.Login)],
        };
    }

    private static Output<string?> OrNull(Input<string>? text) => Inputs.OrNull(text?.ToOutput());

    private static Output<string> AsSecret(Input<string>? password) => Output.CreateSecret(Inputs.Text(password));
}
