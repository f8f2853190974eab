using Pulumi;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Components;

/// <summary>
/// A ZooKeeper ensemble. The first server starts with the only vote, and the others get their votes one at a time. The
/// outputs are known when all servers vote.
/// </summary>
public sealed class ZookeeperEnsemble : ComponentResource
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:ZookeeperEnsemble";

    /// <summary>Declares the ensemble.</summary>
    /// <param name="name">
    /// The Pulumi name, and the default of <see cref="RedisInfraArgs.Name"/>. It must be unique in the stack, so derive
    /// it from the name of your own component, if there is one: <c>$"{name}-cache"</c>.
    /// </param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public ZookeeperEnsemble(string name, ZookeeperEnsembleArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, TransformGuard.AddTo(options))
    {
        args = Inputs.Copy(args);
        var target = this.Accept(ZookeeperRules.Check(name, args), args, options);
        this.Warn(ZookeeperRules.Warn(name, args));
        var scope = new ZookeeperScope(args, target);

        ZookeeperPreflight.Declare(scope, options);
        var auth = RedisAuth.Create(scope, UserPassword.OfDefaultUser(scope), scope.LabelsOf(RedisAuth.Role));
        var drain = ZookeeperActions.DeclareDrain(scope, auth);
        scope.AgentSecret = AgentFiles.Declare(scope);
        var tls = ZookeeperTls.Create(scope);
        ZookeeperServices.DeclarePolicy(scope);

        var servers = ZookeeperWorkload.Declare(scope, auth, tls, drain);
        var founded = ZookeeperConfig.DeclareFoundedSecret(scope, servers.Rollout);
        var topology = ZookeeperActions.DeclareTopology(scope, auth, servers.Set, servers.Rollout, founded);
        var service = ZookeeperServices.Client(scope, topology);
        ZookeeperServices.DeclarePerServer(scope, topology);
        ZookeeperServices.DeclareMonitoring(scope, topology);

        SetOutputs(scope, tls, service);
        PreflightResources.DeclareLast(scope);
        scope.Inventory.AfterChildren(RegisterOutputs);
    }

    /// <summary>The DNS name of the Service for clients.</summary>
    [Output("host")]
    public Output<string> Host { get; private set; } = null!;

    /// <summary>The port of this Service.</summary>
    [Output("port")]
    public Output<int> Port { get; private set; } = null!;

    /// <summary>The address of this Service: "host:port".</summary>
    [Output("endpoint")]
    public Output<string> Endpoint { get; private set; } = null!;

    /// <summary>The connection string for ZooKeeper clients: "host:port" of all servers, separated by commas.</summary>
    [Output("connectionString")]
    public Output<string> ConnectionString { get; private set; } = null!;

    /// <summary>
    /// The certificate authority that clients must trust, as PEM; null without TLS, or if the certificate is in a
    /// Secret.
    /// </summary>
    [Output("caCertificate")]
    public Output<string?> CaCertificate { get; private set; } = null!;

    /// <summary>The name of the Secret with the password of the user super, in the key "password".</summary>
    [Output("authSecretName")]
    public Output<string> AuthSecretName { get; private set; } = null!;

    /// <summary>The namespace of all objects.</summary>
    [Output("namespace")]
    public Output<string> Namespace { get; private set; } = null!;

    /// <summary>
    /// The outputs depend on the Service's URN: resources that use them wait for the servers, and previews show them.
    /// </summary>
    private void SetOutputs(ZookeeperScope scope, ServerTls? tls, Resource service)
    {
        var port = scope.Ports.ClientPort(ZookeeperServer.ClientPort);
        Namespace = scope.Namespace.After(service.Urn);
        Host = Namespace.Apply(ns => $"{scope.Name}.{ns}.svc");
        Port = Namespace.Apply(_ => port);
        Endpoint = Host.Apply(host => $"{host}:{port}");
        ConnectionString = scope.Domain.After(service.Urn)
            .Apply(domain => string.Join(',', scope.Pods.Select(pod => $"{pod}.{domain}:{port}")));
        CaCertificate = ServerTls.CaCertificateOf(tls, Namespace);
        AuthSecretName = Namespace.Apply(_ => scope.ObjectName("auth"));
    }
}
