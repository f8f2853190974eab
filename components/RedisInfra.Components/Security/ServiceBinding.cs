using Pulumi;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Takeover;

namespace RedisInfra.Components;

/// <summary>All that an application needs to connect, as a Secret of the Service Binding specification.</summary>
/// <param name="Name">The user or the pool; null for the user of the connection string.</param>
/// <param name="Service">The name of the Service.</param>
/// <param name="Port">The port of the Service.</param>
/// <param name="User">The name of the user; null for twemproxy, which only takes a password.</param>
/// <param name="Password">The password.</param>
internal sealed record ServiceBinding(string? Name, string Service, int Port, string? User, Output<string> Password)
{
    private const int DigestLength = 6;

    /// <summary>The keys that only one topology has.</summary>
    public IReadOnlyList<(string Key, Output<string> Value)> ExtraKeys { get; init; } = [];

    /// <summary>The name of the master, if the Service leads to Sentinels.</summary>
    public string? MasterName { get; init; }

    /// <summary>Whether applications get a Secret.</summary>
    public bool HasSecret { get; init; } = true;

    /// <summary>
    /// The role among the component's children. The name of a user may have characters that Kubernetes refuses. These
    /// are replaced, and a digest keeps the resulting names unique.
    /// </summary>
    private string Role
    {
        get
        {
            if (Name is null)
                return "binding";
            if (Naming.IsLabel(Name))
                return $"binding-{Name}";

            var label = Name.ToLowerInvariant().Replace('.', '-').Replace('_', '-');
            return $"binding-{label}-{Naming.Digest(Name, DigestLength)}";
        }
    }

    /// <summary>The bindings of the connection string's user, and of each declared user.</summary>
    public static IEnumerable<ServiceBinding> Create(ServerUsers users, string service, int port)
    {
        yield return new(Name: null, service, port, users.Auth.User ?? AclUser.Default, users.Auth.Password);
        foreach (var user in users.Users.Where(user => user.Name != AclUser.Default))
            yield return new(user.Name, service, port, user.Name, user.Password!.Current);
    }

    public Output<string> HostIn(Output<string> ns) => ns.Apply(name => $"{Service}.{name}.svc");

    public Output<string> UriIn(Output<string> ns, bool hasTls) => Output.Tuple(HostIn(ns), Password).Apply(parts =>
    {
        var scheme = (hasTls ? "rediss" : "redis") + (MasterName is null ? "" : "+sentinel");
        var login = string.IsNullOrEmpty(parts.Item2) ? "" : $"{User}:{Uri.EscapeDataString(parts.Item2)}@";
        return $"{scheme}://{login}{parts.Item1}:{Port}{(MasterName is null ? "" : $"/{MasterName}")}";
    });

    /// <summary>Declares the Secret, and returns its name.</summary>
    /// <param name="scope">The component's scope.</param>
    /// <param name="connectionString">This binding as a connection string for StackExchange.Redis.</param>
    /// <param name="served">
    /// The resources that must be ready first, so that the Secret never has a password that the servers refuse.
    /// </param>
    public Output<string> Declare(TopologyScope scope, Output<string> connectionString, Resource[] served)
    {
        var name = scope.ObjectName(Role);
        if (!HasSecret)
            return Output.Create(name);
        var tls = scope.Credentials.ClientTls;
        var data = new InputMap<string>
        {
            ["type"] = "redis",
            ["provider"] = "redisinfra",
            ["host"] = HostIn(scope.Namespace),
            ["port"] = $"{Port}",
            ["password"] = Password,
            ["uri"] = UriIn(scope.Namespace, tls is not null),
            ["connectionString"] = connectionString,
            ["ssl"] = tls is null ? "false" : "true",
        };
        if (User is not null)
            data.Add("username", User);
        if (tls?.CaCertificate is { } ca)
            data.Add("certificates", ca);
        foreach (var (key, value) in ExtraKeys)
            data.Add(key, value);
        var spec = new PodFilesSpec(name, Labels.Create(scope.Name, "binding")) { Type = "servicebinding.io/redis" };
        var annotations = scope.Args.BindingAnnotations;
        if (scope.Args.KeepServices)
            annotations = annotations.Apply(declared => declared.SetItem(ApplicationSecrets.KeepsServices, "true"));
        var secret = PodFiles.DeclareMutable(
            scope, Role, spec, Output.CreateSecret(data.ToOutput()), annotations,
            [scope.Credentials.Secret, .. served]);
        return secret.Urn.Apply(_ => name);
    }
}
