using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A deployment with Redis, and how clients connect to it. Resources that use an output wait until the deployment
/// works. For twemproxy, outputs with a single value describe the first pool.
/// </summary>
/// <remarks>
/// Unit tests only need mocks that return the inputs of each resource as its outputs. Such mocks generate no passwords
/// and certificates, so set <see cref="RedisComponentArgs.Password"/> if a test needs a password in the outputs.
/// To inspect the workloads, set <c>IsPreview</c> to false: with such mocks, a preview leaves their inputs unknown.
/// </remarks>
public abstract class RedisComponent : ComponentResource
{
    private protected RedisComponent(string type, string name, ResourceArgs args, ComponentResourceOptions? options)
        : base(type, name, args, TransformGuard.AddTo(options))
    {
    }

    /// <summary>The namespace of all objects.</summary>
    [Output("namespace")]
    public Output<string> Namespace { get; private set; } = null!;

    /// <summary>
    /// The DNS name of the Service for clients. For a Sentinel set without proxies, it leads to the Sentinels.
    /// </summary>
    [Output("host")]
    public Output<string> Host { get; private set; } = null!;

    /// <summary>The port of this Service.</summary>
    [Output("port")]
    public Output<int> Port { get; private set; } = null!;

    /// <summary>The address of this Service: "host:port".</summary>
    [Output("endpoint")]
    public Output<string> Endpoint { get; private set; } = null!;

    /// <summary>
    /// The user for applications: default, or the first declared user if the default user can't log in. Null for
    /// twemproxy, which only takes a password.
    /// </summary>
    [Output("user")]
    public Output<string?> User { get; private set; } = null!;

    /// <summary>The password of this user; null if clients don't log in. It is a secret.</summary>
    [Output("password"), Secret]
    public Output<string?> Password { get; private set; } = null!;

    /// <summary>
    /// "redis://user:password@host:port", or rediss with TLS. For a Sentinel set without proxies:
    /// "redis+sentinel://user:password@host:port/master". It is a secret.
    /// </summary>
    [Output("uri"), Secret]
    public Output<string> Uri { get; private set; } = null!;

    /// <summary>
    /// The connection string for StackExchange.Redis: "host:port,keepAlive=10,password=…". It is a secret.
    /// </summary>
    [Output("connectionString"), Secret]
    public Output<string> ConnectionString { get; private set; } = null!;

    /// <summary>
    /// The certificate authority that clients must trust, as PEM; null without TLS, or if the certificate is in a
    /// Secret.
    /// </summary>
    [Output("caCertificate")]
    public Output<string?> CaCertificate { get; private set; } = null!;

    /// <summary>
    /// The name of a Secret with these values, for envFrom or a Service Binding. Its keys are type, provider, host,
    /// port, username, password, uri, connectionString, ssl and certificates.
    /// </summary>
    [Output("bindingSecretName")]
    public Output<string> BindingSecretName { get; private set; } = null!;

    /// <summary>The names of such Secrets for each declared user, or for each pool of twemproxy.</summary>
    [Output("bindingSecretNames")]
    public Output<ImmutableDictionary<string, string>> BindingSecretNames { get; private set; } = null!;

    /// <summary>The name of the Secret with only the password, in the key "password".</summary>
    [Output("authSecretName")]
    public Output<string> AuthSecretName { get; private set; } = null!;

    /// <summary>Declares the Secrets for applications, and sets the outputs.</summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="auth">The user of the connection string.</param>
    /// <param name="bindings">The ways to connect; the outputs show the first.</param>
    /// <param name="options">More options of the connection string, each after a comma.</param>
    /// <param name="lastSteps">
    /// The component's last resources. The outputs depend on their URNs, which previews know.
    /// </param>
    private protected void Publish(
        TopologyScope scope, RedisAuth auth, IReadOnlyList<ServiceBinding> bindings, string options,
        params Resource[] lastSteps)
    {
        var first = bindings[0];
        var tls = scope.Credentials.ClientTls;
        Namespace = scope.Namespace.After(Output.All(lastSteps.Select(resource => resource.Urn)));
        Host = first.HostIn(Namespace);
        Port = Namespace.Apply(_ => first.Port);
        Endpoint = Host.Apply(host => $"{host}:{first.Port}");
        User = Namespace.Apply(_ => first.User);
        Password = first.Password.After(Namespace).Apply(text => text is "" ? null : text);
        Uri = first.UriIn(Namespace, tls is not null);
        ConnectionString = ConnectionStringOf(first).After(Namespace);
        CaCertificate = ServerTls.CaCertificateOf(tls, Namespace);
        AuthSecretName = Namespace.Apply(_ => auth.SecretName);

        var secrets = Output.All(
            bindings.Select(binding => binding.Declare(scope, ConnectionStringOf(binding), lastSteps)).ToList());
        BindingSecretName = secrets.Apply(names => names[0]);
        BindingSecretNames = secrets.Apply(names => bindings
            .Zip(names, (binding, secret) => (UserOrPool: binding.Name, Secret: secret))
            .Where(entry => entry.UserOrPool is not null)
            .ToImmutableDictionary(entry => entry.UserOrPool!, entry => entry.Secret));

        Output<string> ConnectionStringOf(ServiceBinding binding)
        {
            var user = binding.User is AclUser.Default ? null : binding.User;
            var endpoint = binding.HostIn(scope.Namespace).Apply(host => $"{host}:{binding.Port}{options}");
            return scope.Credentials.ConnectionString(auth with { User = user, Password = binding.Password }, endpoint);
        }
    }
}
