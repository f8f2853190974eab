using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// twemproxy (nutcracker) in front of a list of named Redis servers, which can be those of a
/// <see cref="RedisStatefulSet"/> or anybody's. The proxies come with their configuration, a Service for clients, a
/// PodDisruptionBudget and metrics. They store nothing, and never move keys: to resize servers without losing keys, use
/// a <see cref="TwemproxyPool"/>. The outputs are known when the proxies reach a server.
/// </summary>
public sealed class TwemproxyDeployment : RedisComponent
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:TwemproxyDeployment";

    /// <summary>The option that makes StackExchange.Redis avoid the commands that twemproxy lacks.</summary>
    internal const string ProxyOption = ",proxy=Twemproxy";

    /// <summary>Declares the proxies.</summary>
    /// <param name="name">
    /// The Pulumi name, and the default of <see cref="RedisInfraArgs.Name"/>. It must be unique in the stack, so derive
    /// it from the name of your own component, if there is one: <c>$"{name}-cache"</c>.
    /// </param>
    /// <param name="args">The settings.</param>
    /// <param name="options">Pulumi's options, such as Parent and Protect.</param>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public TwemproxyDeployment(string name, TwemproxyDeploymentArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        args = Inputs.Copy(args);
        args.Ring = Inputs.Copy(args.Ring);
        var target = this.Accept(TwemproxyDeploymentRules.Check(name, args), args, options);
        this.Warn(TwemproxyDeploymentRules.Warn(name, args));
        var scope = new TwemproxyDeploymentScope(args, target);

        TwemproxyPreflight.Declare(scope, options);
        var config = scope.DeclareRing();
        var password = UserPassword.OfDefaultUser(scope);
        var auth = RedisAuth.Create(scope, password, scope.LabelsOf(RedisAuth.Role));
        scope.Credentials = TwemproxyUsers.Declare(scope, password);
        var account = PodBuilder.Account(scope);
        scope.AgentSecret = AgentFiles.Declare(scope);
        ProxyServices.DeclareProxyPolicy(scope);

        (Proxies, Service) = Declare(scope, config, dependsOn: [account, scope.Credentials.Secret]);
        ProxyMonitoring.Declare(scope, Proxies);

        var binding = new ServiceBinding(Name: null, scope.Name, args.Ring.Port, User: null, auth.Password);
        Publish(scope, auth, [binding], ProxyOption, Service);
        StatsEndpoint = scope.StatsEndpointIn(Namespace);
        Rollout.DeclareForProxies(scope, scope.ProxySelector);
        PreflightResources.DeclareLast(scope);
        scope.Inventory.AfterChildren(RegisterOutputs);
    }

    /// <summary>Declares the proxies of a <see cref="TwemproxyPool"/>.</summary>
    /// <param name="scope">The scope of that component.</param>
    /// <param name="dependsOn">What must exist before the proxies.</param>
    internal TwemproxyDeployment(TwemproxyScope scope, Resource[] dependsOn)
        : base(Token, scope.ChildName("proxy"), ResourceArgs.Empty, new() { Parent = scope.Owner })
    {
        using var children = scope.Within(this);
        var config = scope.Domain.Apply(domain => NutcrackerConfig.Render(scope.Rings, domain));
        (Proxies, Service) = Declare(scope, config, dependsOn);
        RegisterOutputs(new Dictionary<string, object?>());
    }

    /// <summary>The address of the headless Service for the proxies' metrics, which are JSON: "host:port".</summary>
    [Output("statsEndpoint")]
    public Output<string> StatsEndpoint { get; private set; } = null!;

    /// <summary>The Deployment.</summary>
    internal Resource Proxies { get; }

    /// <summary>The Service for clients.</summary>
    internal Resource Service { get; }

    private static (Resource Proxies, Resource Service) Declare(
        TwemproxyScope scope, Output<string> config, Resource[] dependsOn)
    {
        var proxies = ProxyWorkload.Declare(scope, config, dependsOn);
        ProxyServices.Stats(scope);
        return (proxies, ProxyServices.Client(scope, proxies));
    }
}
