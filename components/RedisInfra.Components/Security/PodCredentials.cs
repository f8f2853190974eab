using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>
/// The users of a component's servers, and the passwords with which its pods log in. Pods mount them from one Secret,
/// each pod only the files that it needs.
/// </summary>
/// <param name="Seed">The secret from which the passwords of the system users are derived.</param>
/// <param name="SecretName">The name of the Secret.</param>
/// <param name="Secret">The resource that writes the Secret, and waits until running pods use it.</param>
/// <param name="Tls">The TLS settings of servers; null without TLS.</param>
/// <param name="Proxies">What clients of twemproxy use; null without twemproxy.</param>
/// <param name="Passwords">The passwords that come from other people's Secrets.</param>
internal sealed record PodCredentials(
    SystemSeed Seed, Output<string> SecretName, Credentials Secret, ServerTls? Tls, ProxyCredentials? Proxies,
    PasswordMounts Passwords)
{
    /// <summary>The folder of the files in a pod.</summary>
    public const string Folder = PodLayout.AccessFolder;

    /// <summary>The file with the users of the pod's server.</summary>
    public const string Users = "users";

    /// <summary>The key of the Sentinels' users in the Secret.</summary>
    public const string SentinelUsers = "sentinel-users";

    /// <summary>The file with the passwords that twemproxy shares with its clients, one on each line.</summary>
    public const string Password = "password";

    /// <summary>The file with the ports that are open.</summary>
    private const string OpenPorts = "ports";

    /// <summary>The file that says whether servers use TLS among themselves.</summary>
    private const string Internal = "internal";

    /// <summary>The file with the addresses that members of a Redis Cluster report to clients.</summary>
    private const string External = "external";

    /// <summary>The first part of the Secret's keys with the ports and the certificate of twemproxy.</summary>
    private const string ProxyPrefix = "proxy-";

    /// <summary>The file that changes whenever another file changes.</summary>
    private const string Revision = "revision";

    /// <summary>
    /// The key whose value differs between two Pulumi states with the same deployment name. No pod mounts it.
    /// </summary>
    private const string Deployment = "deployment";

    private const string Volume = PodLayout.Access;

    /// <summary>
    /// The options of a connection string with TLS. A private CA has no certificate revocation list, and
    /// StackExchange.Redis would refuse the certificate without the second option.
    /// </summary>
    private const string TlsOptions = ",ssl=true,checkCertificateRevocation=false";

    /// <summary>The file mode 0440 in decimal notation, because JSON has no octal numbers.</summary>
    public const int ReadableByGroup = 288;

    /// <inheritdoc cref="CredentialsContent.Logins"/>
    public IReadOnlyList<(DeclaredLogin Login, UserPassword Password)> Logins { get; private init; } = [];

    /// <summary>The key of the file with the server's settings that change without a restart.</summary>
    private string SettingsKey { get; init; } = LiveSettings.File;

    /// <summary>Declares the Secret, and the seed of the system users' passwords.</summary>
    public static PodCredentials Declare(RedisScope scope, CredentialsContent content)
    {
        var tls = content.Tls;
        var seed = SystemSeed.Create(scope, scope.Args.SystemUsersRevision);
        var name = scope.Namespace.Apply(_ => $"{scope.Name}-{PodLayout.Access}");
        var kubernetes = scope.Kubernetes;
        if (tls is not null)
            kubernetes.CaSecret = tls.Secret ?? name;
        var spec = new CredentialsSpec(content.Pods, Labels.Create(scope.Name, "access"))
        {
            Logins = [.. content.Logins.Select(user => user.Login)],
        };
        var args = new Credentials.Args(spec)
        {
            Name = name,
            Kubernetes = kubernetes,
        };

        args.Users.Add(Users, WithSystemUsers(content.Users, seed, content.SystemUsers, user => user.Rules));
        if (content.SentinelUsers is { } sentinelUsers)
        {
            var lines = WithSystemUsers(sentinelUsers, seed, content.SystemUsers, user => user.SentinelRules);
            args.Users.Add(SentinelUsers, lines);
        }

        var passwords = new PasswordMounts(scope.Args, content);
        args.Files.Add(PasswordSources.File, passwords.Sources);
        foreach (var user in content.SystemUsers)
            args.Files.Add(user.Task, seed.PasswordOf(user));
        foreach (var server in scope.Args.Servers)
            args.Files.Add(LiveSettings.KeyOf(server), LiveSettings.Render(scope, server));
        args.Files.Add(Deployment, seed.Deployment);
        if (content.ExternalAddresses is { } externalAddresses)
            args.Files.Add(External, externalAddresses);
        args.Files.Add(Internal, tls is null ? "plain" : "tls");
        AddTransport(args, "", PortsOf(tls).Format(), tls);
        if (content.Proxies is { } proxies)
        {
            args.Files.Add(Password, proxies.Passwords);
            AddTransport(args, ProxyPrefix, proxies.OpenPorts, proxies.Tls);
        }

        var secret = new Credentials(scope.ChildName("access"), args, scope.Child());
        return new PodCredentials(seed, name, secret, tls, content.Proxies, passwords) { Logins = content.Logins };
    }

    /// <summary>Adds the files with the open ports and the certificate.</summary>
    private static void AddTransport(Credentials.Args args, string prefix, string openPorts, ServerTls? tls)
    {
        args.Files.Add(prefix + OpenPorts, openPorts);
        // Without TLS these files are empty, so that TLS can be switched on and off without a restart.
        args.Files.Add(prefix + ServerTls.Certificate, tls?.OwnCertificate?.Certificate ?? Output.Create(""));
        args.Files.Add(prefix + ServerTls.Key, tls?.OwnCertificate?.PrivateKey ?? Output.Create(""));
        args.Files.Add(prefix + ServerTls.CaFile, tls?.OwnCertificate?.CaCertificate ?? Output.Create(""));
    }

    /// <summary>The credentials with the settings of these servers.</summary>
    public PodCredentials For(IRedisServer server) => this with { SettingsKey = LiveSettings.KeyOf(server) };

    public Output<string> PasswordOf(SystemUser user) => Seed.PasswordOf(user);

    /// <summary>The Secret with the CA of the servers; null without TLS.</summary>
    public Output<string>? CaSecret => Tls is null ? null : Tls.Secret ?? SecretName;

    /// <summary>The ports for clients.</summary>
    public ServerPorts Ports => PortsOf(Tls);

    /// <summary>The port for clients of Redis servers.</summary>
    public int Port => Ports.ClientPort(ServerDefaults.Port);

    /// <summary>The connection string for StackExchange.Redis.</summary>
    public Output<string> ConnectionString(RedisAuth auth, Output<string> endpoint) =>
        auth.ConnectionString(endpoint, ClientTls is null ? "" : TlsOptions);

    /// <summary>The volume of a Redis server.</summary>
    public VolumeArgs VolumeForServer(params SystemUser[] logins) =>
        Files([.. UserFiles(Users), (SettingsKey, LiveSettings.File), .. PasswordFiles(logins)]);

    /// <summary>The volume of a member of a Redis Cluster.</summary>
    public VolumeArgs VolumeForClusterMember(params SystemUser[] logins) =>
        Files([.. UserFiles(Users), (SettingsKey, LiveSettings.File), (External, External), .. PasswordFiles(logins)]);

    /// <summary>The volume of a Sentinel.</summary>
    public VolumeArgs VolumeForSentinel(params SystemUser[] logins) =>
        Files([.. UserFiles(SentinelUsers), .. PasswordFiles(logins)]);

    /// <summary>The volume of a twemproxy.</summary>
    public VolumeArgs VolumeForProxy() =>
        Files([(Password, Password), .. PasswordFiles(SystemUser.Admin, SystemUser.Proxy)], ProxyPrefix, Proxies!.Tls);

    /// <summary>The volume of a backup or a restore.</summary>
    public VolumeArgs VolumeForJob(SystemUser login) => Files(PasswordFiles(login));

    /// <summary>
    /// The volume of an exporter with TLS. It only gets the private key if servers demand a certificate.
    /// </summary>
    public VolumeArgs VolumeForExporter()
    {
        string[] files = Ports.IsMutual
            ? [ServerTls.CaFile, ServerTls.Certificate, ServerTls.Key]
            : [ServerTls.CaFile];
        return SecretVolume(CaSecret!, files.Select(file => (file, file)));
    }

    public static VolumeMountArgs Mount() => new() { Name = Volume, MountPath = Folder, ReadOnly = true };

    private static ServerPorts PortsOf(ServerTls? tls) => tls?.Ports ?? ServerPorts.With(null);

    /// <summary>The TLS settings for clients; null without TLS.</summary>
    public ServerTls? ClientTls => Proxies is null ? Tls : Proxies.Tls;

    private VolumeArgs Files(IEnumerable<(string Key, string File)> files) => Files(files, "", Tls);

    private VolumeArgs Files(IEnumerable<(string Key, string File)> files, string prefix, ServerTls? tls)
    {
        string[] certificates = [ServerTls.Certificate, ServerTls.Key, ServerTls.CaFile];
        var items = files.Concat([(prefix + OpenPorts, OpenPorts), (Internal, Internal), (Revision, Revision)]);
        if (tls?.Secret is not { } tlsSecret)
            return SecretVolume(SecretName, [.. items, .. certificates.Select(name => (prefix + name, name))]);

        // Both Secrets appear in one folder.
        return new VolumeArgs
        {
            Name = Volume,
            Projected = new ProjectedVolumeSourceArgs
            {
                DefaultMode = ReadableByGroup,
                Sources = { Source(SecretName, items), Source(tlsSecret, certificates.Select(name => (name, name))) },
            },
        };
    }

    private static VolumeArgs SecretVolume(Output<string> secret, IEnumerable<(string Key, string File)> files)
    {
        var source = new SecretVolumeSourceArgs { SecretName = secret, DefaultMode = ReadableByGroup };
        source.Items.AddRange(Items(files));
        return new VolumeArgs { Name = Volume, Secret = source };
    }

    private static (string Key, string File)[] UserFiles(string key) =>
        [(key, Users), (PasswordSources.File, PasswordSources.File)];

    private static IEnumerable<(string Key, string File)> PasswordFiles(params SystemUser[] users) =>
        users.Select(user => (user.Task, user.Task));

    public static VolumeProjectionArgs Source(Output<string> secret, IEnumerable<(string Key, string File)> files) =>
        new() { Secret = new SecretProjectionArgs { Name = secret, Items = Items(files) } };

    private static KeyToPathArgs[] Items(IEnumerable<(string Key, string File)> files) =>
        [.. files.Select(file => new KeyToPathArgs { Key = file.Key, Path = file.File })];

    /// <summary>Appends a line for each system user that has rules at this kind of server.</summary>
    private static Output<string> WithSystemUsers(
        IEnumerable<AclUser> applications, SystemSeed seed, IEnumerable<SystemUser> users,
        Func<SystemUser, string?> rulesOf)
    {
        var lines = applications.Select(user => user.Line).ToList();
        foreach (var user in users)
        {
            if (rulesOf(user) is { } rules)
                lines.Add(seed.PasswordOf(user).Apply(password => UserLines.Format(user.Name, rules, password)));
        }

        return Output.CreateSecret(Output.All(lines).Apply(known => string.Concat(known)));
    }
}
