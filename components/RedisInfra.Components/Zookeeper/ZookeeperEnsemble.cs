using Pulumi;
using RedisInfra.Model.Zookeeper;

namespace RedisInfra.Components;

/// <summary>
/// A ZooKeeper ensemble. The first server starts with the only vote, and the others get their votes one at a time. The
/// outputs are known when all servers vote.
/// </summary>
public sealed class ZookeeperEnsemble : ComponentResource
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:ZookeeperEnsemble";

    /// <summary>
    /// Declares the ensemble <paramref name="name"/>, which is also the name of the Service for clients.
    /// </summary>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public ZookeeperEnsemble(string name, ZookeeperEnsembleArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        var (accepted, access) = this.Accept(ZookeeperValidation.Check(name, args), args, options);
        var spec = ZookeeperSpec.From(name, args);
        this.Warn(ZookeeperValidation.WarnOfAttacks(args, ZookeeperValidation.Warn(spec)));

        var scope = new ZookeeperScope(this, args, spec, accepted, access);
        scope = scope with { First = ZookeeperPreflight.Create(scope, options) };
        var auth = RedisAuth.Create(scope, args.Password, spec.AuthSecretName, scope.LabelsOf("auth"));
        var drain = new Drain(scope.ChildName("drain"), Action(scope, auth), scope.Guard());
        scope = scope with { AgentSecret = AgentFiles.Declare(scope) };
        var config = ZookeeperConfig.Create(scope);
        var tls = ZookeeperTls.Create(scope);
        // ZooKeeper only reads this password when it starts. A generated one never changes.
        var set = ZookeeperWorkload.Create(
            scope, config, args.Password is null ? null : RedisAuth.RevisionOf(scope, "auth", auth.Password), tls);
        var exports = scope.Volumes.SelectMany(
            volume => volume.Exports(scope, scope.LabelsOf("volume"), scope.Name, set.Pods));
        Resource[] mounted =
            [config.Files, auth.Secret, PodBuilder.Account(scope, args.Pod, scope.LabelsOf("account")), .. exports];
        var check = DataCheck.Create("data-check", [set], ZookeeperConfig.CheckOf(args), [drain, .. mounted]);
        var servers = set.Declare(
            drain, [check, .. mounted, ZookeeperServices.Servers(scope), ZookeeperConfig.Ensemble(scope)]);
        // Three servers lose their majority if two are unavailable.
        Workloads.Budget(scope, "budget", scope.Name, scope.LabelsOf("budget"), scope.Selector);
        ZookeeperServices.Protect(scope);
        var founded = ZookeeperConfig.Founded(scope, servers);
        var declared = Action(scope, auth);
        declared.Workloads = ServerSet.Digests([set]);
        var topology = new Topology(
            scope.ChildName("topology"), declared,
            scope.Child(Rollout.Create(scope, "rollout", check, [set], [servers]), founded));
        var service = ZookeeperServices.Client(scope, topology);
        ZookeeperServices.Each(scope, topology);
        if (args.Monitoring is { } monitoring)
            MonitoringWatch.Declare(scope, args, monitoring, ZookeeperServices.MonitoringSpec(scope), topology);
        else if (args.Metrics)
            new NetworkPolicies(scope, args).WarnOfClosedMetrics();

        // The outputs depend on the Service's URN: resources that use them wait for the servers, and previews can show
        // them.
        var namespaceName = scope.Namespace.After(service.Urn);
        Namespace = namespaceName;
        var port = scope.Ports.ForService(ZookeeperDefaults.ClientPort);
        Host = namespaceName.Apply(ns => $"{spec.ServiceName}.{ns}.svc");
        Port = namespaceName.Apply(_ => port);
        Endpoint = Host.Apply(host => $"{host}:{port}");
        ConnectionString = Output.Tuple(service.Urn, scope.Domain).Apply(pair => string.Join(
            ',', Enumerable.Range(0, spec.Servers).Select(
                ordinal => $"{spec.Pod(ordinal)}.{pair.Item2}:{port}")));
        CaCertificate = ServerTls.AuthorityOf(tls, namespaceName);
        AuthSecretName = namespaceName.Apply(_ => spec.AuthSecretName);
        ClusterChecks.Last(scope);
        RegisterOutputs();
    }

    /// <summary>The DNS name of the Service for clients.</summary>
    [Output("host")]
    public Output<string> Host { get; private set; }

    /// <summary>The port of this Service.</summary>
    [Output("port")]
    public Output<int> Port { get; private set; }

    /// <summary>The address of this Service: "host:port".</summary>
    [Output("endpoint")]
    public Output<string> Endpoint { get; private set; }

    /// <summary>The connection string for ZooKeeper clients: "host:port" of all servers, separated by commas.</summary>
    [Output("connectionString")]
    public Output<string> ConnectionString { get; private set; }

    /// <summary>
    /// The certificate authority that clients must trust, as PEM; null without TLS, or if the certificate is in a
    /// Secret.
    /// </summary>
    [Output("caCertificate")]
    public Output<string?> CaCertificate { get; private set; }

    /// <summary>The name of the Secret with the password of the user super, in the key "password".</summary>
    [Output("authSecretName")]
    public Output<string> AuthSecretName { get; private set; }

    /// <summary>The namespace of all objects.</summary>
    [Output("namespace")]
    public Output<string> Namespace { get; private set; }

    private static TopologyArgs Action(ZookeeperScope scope, RedisAuth auth)
    {
        var servers = Enumerable.Range(0, scope.Spec.Servers).Select(
            ordinal => new ZookeeperServer(ordinal + 1, $"{scope.Spec.Pod(ordinal)}.{scope.Spec.ServersName}"));
        var spec = new EnsembleSpec(scope.Name, [.. servers]);
        var args = TopologyArgs.Create(Output.Create(spec), scope, scope.Args.ClusterDomain);
        args.Password = auth.Password;
        args.Kubernetes = VolumeBuilder.Access(
            scope, scope.LabelsOf(Labels.ZookeeperComponent), scope.Args.Storage, scope.Args.LogStorage);
        return args;
    }
}
