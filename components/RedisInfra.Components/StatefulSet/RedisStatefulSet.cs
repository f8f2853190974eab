using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Independent Redis servers with stable DNS names, for applications that shard their keys by themselves, or for a
/// <see cref="TwemproxyDeployment"/>. The servers have the agent and the guards of all topologies, but no replicas, no
/// TLS and no backups, and their keys are never moved. For these features, use a <see cref="TwemproxyPool"/>. Resources
/// that use an output wait until all servers are ready.
/// </summary>
public sealed class RedisStatefulSet : ComponentResource
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:RedisStatefulSet";

    /// <summary>Declares the servers.</summary>
    /// <param name="name">
    /// The Pulumi name, and the default of <see cref="RedisInfraArgs.Name"/>. It must be unique in the stack, so derive
    /// it from the name of your own component, if there is one: <c>$"{name}-servers"</c>.
    /// </param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public RedisStatefulSet(string name, RedisStatefulSetArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, TransformGuard.AddTo(options))
    {
        args = Inputs.Copy(args);
        var target = this.Accept(RedisStatefulSetRules.Check(name, args), args, options);
        this.Warn(RedisStatefulSetRules.Warn(name, args));
        var scope = new RedisStatefulSetScope(args, target);
        var layout = scope.Layout;

        scope.DeclarePreflight(options);
        var users = ServerUsers.Create(scope, args);
        scope.Credentials = scope.DeclareCredentials(users);
        var account = PodBuilder.Account(scope);
        var names =
            ServiceBuilder.DeclareNodes(scope, scope.Selector, policy: null, scope.Credentials.Ports.ServicePorts());
        scope.AgentSecret = AgentFiles.Declare(scope);
        scope.DeclarePolicy();

        var drain = ShardActions.DeclareDrain(scope, layout, scope.Spec);
        Workload = ShardWorkload.Declare(scope, layout, drain, neededByPods: [names, account]);
        var topology = ShardActions.DeclareTopology(scope, layout, scope.Spec, drain, [Workload.Rollout], Workload.Set);
        var watched = MonitoringSpec.Members(scope, args, layout.Pods, masters: layout.Pods.Count, isCluster: false);
        MonitoringResources.Declare(scope, args.Monitoring, watched, topology);

        SetOutputs(scope, users.Auth, topology);
        PreflightResources.DeclareLast(scope);
        scope.Inventory.AfterChildren(RegisterOutputs);
    }

    /// <summary>Declares the shards of a pool without replicas.</summary>
    /// <inheritdoc cref="ShardWorkload.Declare" path="/param"/>
    internal RedisStatefulSet(RedisScope scope, ShardLayout layout, Drain drain, Resource[] neededByPods)
        : base(Token, scope.ChildNameFor(layout.WorkloadName), new ComponentResourceOptions { Parent = scope.Owner })
    {
        using var children = scope.Within(this);
        Workload = ShardWorkload.Declare(scope, layout, drain, neededByPods);
        RegisterOutputs(new Dictionary<string, object?>());
    }

    /// <summary>The namespace of all objects.</summary>
    [Output("namespace")]
    public Output<string> Namespace { get; private set; } = null!;

    /// <summary>
    /// The addresses of all servers, in the order of their numbers, with full DNS names: "host:port".
    /// </summary>
    [Output("addresses")]
    public Output<ImmutableArray<string>> Addresses { get; private set; } = null!;

    /// <summary>
    /// The same addresses by the names of the servers' pods, as <see cref="TwemproxyDeploymentArgs.Servers"/> takes
    /// them.
    /// </summary>
    [Output("servers")]
    public Output<ImmutableDictionary<string, string>> Servers { get; private set; } = null!;

    /// <summary>The password of the default user; empty if clients don't log in. It is a secret.</summary>
    [Output("password"), Secret]
    public Output<string> Password { get; private set; } = null!;

    /// <summary>
    /// The name of the Secret with that password, in the key "password". The passwords of declared users are in the
    /// Secret NAME-users.
    /// </summary>
    [Output("authSecretName")]
    public Output<string> AuthSecretName { get; private set; } = null!;

    internal ShardWorkload Workload { get; }

    private void SetOutputs(RedisStatefulSetScope scope, RedisAuth auth, Topology topology)
    {
        var pods = scope.Layout.Pods;
        Namespace = scope.Namespace.After(topology.Urn);
        Addresses = scope.Domain.After(Namespace)
            .Apply(domain => pods.Select(pod => $"{pod}.{domain}:{ServerDefaults.Port}").ToImmutableArray());
        Servers = Addresses.Apply(addresses => pods.Zip(addresses, KeyValuePair.Create).ToImmutableDictionary());
        Password = auth.Password.After(Namespace);
        AuthSecretName = Namespace.Apply(_ => auth.SecretName);
    }
}
