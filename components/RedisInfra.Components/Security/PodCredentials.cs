using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Pods;

namespace RedisInfra.Components;

/// <summary>
/// The users of a component's servers, and the passwords with which its pods log in. Pods mount them from one Secret,
/// each pod only the files that it needs.
/// </summary>
/// <param name="Seed">The secret from which the passwords of the component's own users are derived.</param>
/// <param name="SecretName">The name of the Secret.</param>
/// <param name="Secret">The resource that writes the Secret, and waits until running pods use it.</param>
/// <param name="Tls">The TLS settings of servers; null without TLS.</param>
/// <param name="Proxies">What clients of twemproxy use; null without twemproxy.</param>
internal sealed record PodCredentials(
    SystemSeed Seed, Output<string> SecretName, Credentials Secret, ServerTls? Tls, ProxyCredentials? Proxies)
{
    /// <summary>The folder of the files in a pod.</summary>
    public const string Folder = PodLayout.AccessFolder;

    /// <summary>The file with the users of the pod's server.</summary>
    public const string Users = "users";

    /// <summary>The key of the Sentinels' users in the Secret.</summary>
    private const string SentinelUsers = "sentinel-users";

    /// <summary>The file with the passwords that twemproxy shares with its clients, one on each line.</summary>
    public const string Password = "password";

    /// <summary>The files with the ports that are open, and with what servers use among themselves.</summary>
    private const string OpenPorts = "ports", Internal = "internal";

    /// <summary>The file with the addresses that members of a Redis Cluster report to clients.</summary>
    private const string External = "external";

    /// <summary>The first part of the Secret's keys with the ports and the certificate of twemproxy.</summary>
    private const string ProxyPrefix = "proxy-";

    /// <summary>The key of the file with the server's settings that change without a restart.</summary>
    public string Settings { get; init; } = LiveSettings.File;

    /// <summary>The file that changes with every other one.</summary>
    private const string Revision = "revision";

    /// <summary>The key that tells the Secrets of two states apart. No pod mounts it.</summary>
    private const string Deployment = "deployment";

    private const string Volume = PodLayout.Access;

    /// <summary>
    /// The options of a connection string with TLS. A certificate authority of one's own has no list of revoked
    /// certificates, and StackExchange.Redis would refuse it without the second option.
    /// </summary>
    private const string TlsOptions = ",ssl=true,checkCertificateRevocation=false";

    /// <summary>The file mode 0440 in decimal notation, because JSON has no octal numbers.</summary>
    public const int ReadableByGroup = 288;

    /// <param name="scope">The component's scope.</param>
    /// <param name="pods">The label selector of the pods that mount the Secret.</param>
    /// <param name="own">The component's own users.</param>
    /// <param name="users">The lines of the servers' other users.</param>
    /// <param name="settings">The servers' settings that change without a restart, by key.</param>
    /// <param name="revision">The declared revision of the own users' passwords.</param>
    /// <param name="sentinelUsers">The same for Sentinels; null if there are none.</param>
    /// <param name="proxies">What clients of twemproxy use; null without twemproxy.</param>
    /// <param name="tls">The TLS settings; null without TLS.</param>
    /// <param name="external">What members of a Redis Cluster report to clients; null without a cluster.</param>
    public static PodCredentials Create(
        ComponentScope scope, string pods, IReadOnlyList<SystemUser> own, Output<string> users,
        IEnumerable<(string Key, Output<string> Lines)> settings, string? revision,
        Output<string>? sentinelUsers = null, ProxyCredentials? proxies = null, ServerTls? tls = null,
        Output<string>? external = null)
    {
        var seed = SystemSeed.Create(scope, revision);
        var name = scope.Namespace.Apply(_ => $"{scope.Name}-access");
        var kubernetes = scope.Kubernetes;
        if (tls is not null)
            kubernetes.CaSecret = tls.Secret ?? name;
        var args = new Credentials.Args(new(pods, Labels.Create(scope.Name, "access")))
        {
            Name = name,
            Kubernetes = kubernetes,
            Users = { [Users] = Lines(users, seed, own.Select(user => (user, user.Rules))) },
        };
        if (sentinelUsers is not null)
        {
            args.Users.Add(
                SentinelUsers, Lines(sentinelUsers, seed, own.Select(user => (user, user.SentinelRules))));
        }

        foreach (var user in own)
            args.Files.Add(user.Task, seed.PasswordOf(user));
        foreach (var (key, lines) in settings)
            args.Files.Add(key, lines);
        args.Files.Add(Deployment, seed.Deployment);
        if (external is not null)
            args.Files.Add(External, external);
        args.Files.Add(Internal, tls is null ? "plain" : "tls");
        AddTransport(args, "", PortsOf(tls).Words, tls);
        if (proxies is not null)
        {
            args.Files.Add(Password, proxies.Passwords);
            AddTransport(args, ProxyPrefix, proxies.Words, proxies.Tls);
        }

        return new PodCredentials(
            seed, name, new Credentials(scope.ChildName("access"), args, scope.Child()), tls, proxies);
    }

    /// <summary>Adds the files with the open ports and the certificate.</summary>
    private static void AddTransport(Credentials.Args args, string prefix, string words, ServerTls? tls)
    {
        args.Files.Add(prefix + OpenPorts, words);
        // Without TLS these files are empty, so that TLS can be switched on and off without a restart.
        args.Files.Add(prefix + ServerTls.Certificate, tls?.Own?.Certificate ?? Output.Create(""));
        args.Files.Add(prefix + ServerTls.Key, tls?.Own?.PrivateKey ?? Output.Create(""));
        args.Files.Add(prefix + ServerTls.CaFile, tls?.Own?.CaCertificate ?? Output.Create(""));
    }

    public Output<string> PasswordOf(SystemUser user) => Seed.PasswordOf(user);

    /// <summary>The Secret with the certificate authority of the servers; null without TLS.</summary>
    public Output<string>? CaSecret => Tls is null ? null : Tls.Secret ?? SecretName;

    /// <summary>The ports for clients.</summary>
    public ServerPorts Ports => PortsOf(Tls);

    /// <summary>The port for clients of Redis servers.</summary>
    public int Port => Ports.ForService(ServerDefaults.Port);

    /// <summary>The connection string for StackExchange.Redis.</summary>
    public Output<string> ConnectionString(RedisAuth auth, Output<string> endpoint) =>
        auth.ConnectionString(endpoint, OfClients is null ? "" : TlsOptions);

    /// <summary>The volume of a Redis server.</summary>
    public VolumeArgs OfServers(params SystemUser[] own) =>
        Files([(Users, Users), (Settings, LiveSettings.File), .. own.Select(user => (user.Task, user.Task))]);

    /// <summary>The volume of a member of a Redis Cluster.</summary>
    public VolumeArgs OfMembers(params SystemUser[] own) =>
        Files(
        [
            (Users, Users), (Settings, LiveSettings.File), (External, External),
            .. own.Select(user => (user.Task, user.Task)),
        ]);

    /// <summary>The volume of a Sentinel.</summary>
    public VolumeArgs OfSentinels(params SystemUser[] own) =>
        Files([(SentinelUsers, Users), .. own.Select(user => (user.Task, user.Task))]);

    /// <summary>The volume of a twemproxy.</summary>
    public VolumeArgs OfProxies() => Files(
        [(Password, Password), .. new[] { SystemUser.Admin, SystemUser.Proxy }.Select(user => (user.Task, user.Task))],
        ProxyPrefix, Proxies!.Tls);

    /// <summary>The volume of a backup or a restore.</summary>
    public VolumeArgs OfJobs(SystemUser user) => Files([(user.Task, user.Task)]);

    /// <summary>The volume of an exporter with TLS. It only gets the key if servers demand a certificate.</summary>
    public VolumeArgs OfExporters()
    {
        string[] files = Ports.IsMutual
            ? [ServerTls.CaFile, ServerTls.Certificate, ServerTls.Key]
            : [ServerTls.CaFile];
        var volume = new SecretVolumeSourceArgs { SecretName = CaSecret!, DefaultMode = ReadableByGroup };
        foreach (var item in Items(files.Select(file => (file, file))))
            volume.Items.Add(item);
        return new VolumeArgs { Name = Volume, Secret = volume };
    }

    public static VolumeMountArgs Mount(string name = Volume) =>
        new() { Name = name, MountPath = Folder, ReadOnly = true };

    private static ServerPorts PortsOf(ServerTls? tls) => tls?.Ports ?? ServerPorts.With(null);

    /// <summary>The TLS settings for clients; null without TLS.</summary>
    public ServerTls? OfClients => Proxies is null ? Tls : Proxies.Tls;

    private VolumeArgs Files(IEnumerable<(string Key, string File)> files) => Files(files, "", Tls);

    private VolumeArgs Files(IEnumerable<(string Key, string File)> files, string prefix, ServerTls? tls)
    {
        string[] certificates = [ServerTls.Certificate, ServerTls.Key, ServerTls.CaFile];
        var items = files.Concat([(prefix + OpenPorts, OpenPorts), (Internal, Internal), (Revision, Revision)]);
        if (tls?.Secret is not { } other)
            return Only(Volume, [.. items, .. certificates.Select(name => (prefix + name, name))]);

        // Both Secrets appear in one folder.
        return new VolumeArgs
        {
            Name = Volume,
            Projected = new ProjectedVolumeSourceArgs
            {
                DefaultMode = ReadableByGroup,
                Sources = { Source(SecretName, items), Source(other, certificates.Select(name => (name, name))) },
            },
        };
    }

    private VolumeArgs Only(string name, IEnumerable<(string Key, string File)> files)
    {
        var source = new SecretVolumeSourceArgs { SecretName = SecretName, DefaultMode = ReadableByGroup };
        foreach (var item in Items(files))
            source.Items.Add(item);
        return new VolumeArgs { Name = name, Secret = source };
    }

    public static VolumeProjectionArgs Source(Output<string> secret, IEnumerable<(string Key, string File)> files)
    {
        var source = new SecretProjectionArgs { Name = secret };
        foreach (var item in Items(files))
            source.Items.Add(item);
        return new VolumeProjectionArgs { Secret = source };
    }

    private static IEnumerable<KeyToPathArgs> Items(IEnumerable<(string Key, string File)> files) =>
        files.Select(file => new KeyToPathArgs { Key = file.Key, Path = file.File });

    private static Output<string> Lines(
        Output<string> others, SystemSeed seed, IEnumerable<(SystemUser User, string? Rules)> own) =>
        Output.CreateSecret(Output.Tuple(others, Output.All(
                from one in own
                where one.Rules is not null
                select seed.PasswordOf(one.User).Apply(password => UserLines.Format(one.User.Name, one.Rules, password))))
            .Apply(lines => lines.Item1 + string.Concat(lines.Item2)));
}
