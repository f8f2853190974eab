using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>
/// The configuration that a server should have. It is written to a file before the server starts, and applied with
/// commands while the server runs.
/// </summary>
/// <param name="Config">The pod's redis.conf.</param>
/// <param name="Access">The files that the pod mounts now.</param>
/// <param name="State">What the agent remembers.</param>
public sealed record ServerConfiguration(string Config, MountedAccess Access, ServerState State)
{
    /// <summary>The user with which the agent logs in. It can't read or write keys.</summary>
    public const string AgentUser = "redisinfra-agent";

    private const string MaxMemory = "maxmemory";
    private const string Rules = "+ping +info +acl|list +acl|setuser +acl|deluser +acl|log +client|kill";
    private const string ServerRules =
        $"{Rules} +config|get +config|set +bgsave +bgrewriteaof +client|no-evict +function|list"
        + " +multi +discard +function|load +function|delete +client|pause +memory|purge"
        + $" +client|list +publish &{PodLayout.RefreshChannel}";

    /// <summary>The folder that is prepended to the pod's paths; "" except in tests.</summary>
    public string Root { get; init; } = "";

    /// <summary>What the server is.</summary>
    public ServerKind Kind { get; init; }

    /// <summary>The lines that follow from the memory limit; "" for a Sentinel.</summary>
    public string Budget { get; init; } = "";

    /// <summary>The name by which other servers reach it.</summary>
    public string Host { get; init; } = "";

    /// <summary>The IP of the server's pod; "" if the server has no peers.</summary>
    public string PodIp { get; init; } = "";

    /// <summary>What a member of a Redis Cluster reports; null for other servers.</summary>
    public Announcement? Announcement { get; init; }

    /// <summary>The paths and contents of the files that the directives for TLS name.</summary>
    public IReadOnlyList<(string Directive, string Path, string Content)> TlsFiles =>
        State.Certificates?.Used is not { } used ? [] :
        [
            ("tls-cert-file", $"{Root}{PodLayout.TlsFolder}/tls.crt", used.Certificate),
            ("tls-key-file", $"{Root}{PodLayout.TlsFolder}/tls.key", used.Key),
            ("tls-ca-cert-file", $"{Root}{PodLayout.TlsFolder}/ca.crt", used.CaCertificate),
        ];

    /// <summary>
    /// The declared settings and the ports, as <see cref="ServerState.LastSentSettings"/> has them afterwards.
    /// </summary>
    public Dictionary<string, string?> DesiredSettings =>
        Settings().Concat(Ports()).ToDictionary(setting => setting.Key, string? (setting) => setting.Value);

    /// <summary>The command that creates <see cref="AgentUser"/>.</summary>
    public string[] SetAgentUser =>
        ["ACL", "SETUSER", AgentUser, "reset", "on", $">{State.Password}", .. AgentRules.Split(' ')];

    /// <summary>The words of each user's ACL line after its name.</summary>
    public Dictionary<string, string[]> RulesByUser =>
        ConfigText.Lines(Users).ToDictionary(words => words[1], words => words[2..]);

    private string AgentRules => Kind switch
    {
        ServerKind.Sentinel => $"{Rules} +sentinel +publish &*",
        ServerKind.Member => $"{ServerRules} +replicaof +failover +replconf +acl|users",
        // An older server would refuse a rule for the subcommands of atomic migrations.
        ServerKind.Cluster => $"{ServerRules} +cluster",
        _ => ServerRules,
    };

    /// <summary>
    /// The ACL lines of all users. Until a member has joined its set, the Sentinels' user may not run SLAVEOF.
    /// Sentinels could otherwise make the member replicate a master that lacks its data, or promote it because of what
    /// they knew about the previous server.
    /// </summary>
    private string Users
    {
        get
        {
            var restrictsSentinels = Kind == ServerKind.Member && !State.HasJoined;
            string[] lines =
            [
                .. Access.Users.Split('\n').Select(WithAddedPasswords),
                $"user {string.Join(' ', SetAgentUser[2..])}",
                PeerUser.Line(Kind, Access, [PodIp, Announcement?.StableIp]),
            ];
            return string.Concat(
                lines.Select(line => restrictsSentinels && IsSentinelUser(line) ? $"{line} -slaveof\n" : $"{line}\n"));
        }
    }

    /// <summary>The content of <see cref="PodLayout.NodeConfig"/>.</summary>
    public string Render()
    {
        string[] lines =
        [
            $"unixsocket {Root}{PodLayout.Socket}",
            .. Ports().Select(setting => $"{setting.Key} {setting.Value}"),
            // During a conversion, appendonly must match the files that exist, so that the server loads them.
            State.Conversion switch
            {
                Conversion.ToAof => "appendonly no",
                Conversion.ToSnapshot => "appendonly yes",
                _ => "",
            },
            Kind != ServerKind.Member ? "" : $"""
                replicaof {NoMaster.Host} {NoMaster.Port}
                replica-priority 0
                replica-announce-ip {Host}
                masteruser {PodLayout.ReplicaUser}
                masterauth {ConfigText.Quote(Access.PeerPassword)}
                """,
            Kind == ServerKind.TestPod ? "cluster-enabled no" : "",
            // A master switches over to the replica at this address. Behind a Service, the master may not see the
            // address by itself.
            Announcement is null ? "" : $"""
                replica-announce-ip {Announcement.PodIp}
                masteruser {PodLayout.ReplicaUser}
                masterauth {ConfigText.Quote(Access.PeerPassword)}
                """,
            Budget,
            State.MemoryShare ?? "",
            Access.Settings,
            // The agent lifts this fence when no replica can have replaced the server unnoticed.
            Kind == ServerKind.Cluster ? $"{WriteFence.ReplicasSetting} {WriteFence.CutOff}" : "",
            Users,
        ];
        return string.Join('\n', lines);
    }

    /// <summary>The commands after which a server has exactly the declared users.</summary>
    public IEnumerable<string[]> UserCommands(ServerSetup now)
    {
        var users = RulesByUser;
        var setUsers = users.Select(string[] (user) => ["ACL", "SETUSER", user.Key, .. user.Value]);
        var deleteUsers = now.Users.Keys.Except(users.Keys).Select(string[] (name) => ["ACL", "DELUSER", name]);
        return setUsers.Concat(deleteUsers);
    }

    /// <summary>
    /// The users that lose a password, or are switched off. Redis only closes the connections of a deleted user,
    /// and doesn't know with which password a client has logged in. The agent's line has its password in clear, and
    /// that never changes.
    /// </summary>
    public IEnumerable<string> UsersThatLoseAPassword(ServerSetup now) =>
        from user in RulesByUser
        where user.Key != AgentUser && now.Users.ContainsKey(user.Key)
        let accepted = PasswordsIn(user.Value)
        let before = PasswordsIn(now.Users[user.Key].Split(' ')[2..])
        where !accepted.Contains(PasswordText.NoPassword) && before.Except(accepted).Any()
        select user.Key;

    /// <inheritdoc cref="HealthReport.ValidPasswords"/>
    public Dictionary<string, int>? CountValidPasswords()
    {
        if (Access.Passwords.Count == 0)
            return null;
        return RulesByUser.IntersectBy(Access.Passwords.Select(mounted => mounted.Source.User), user => user.Key)
            .ToDictionary(user => user.Key, user => PasswordsIn(user.Value).Count);
    }

    /// <summary>The declared settings that the server may not have, and defaults for those that are removed.</summary>
    /// <param name="now">What the server reports.</param>
    /// <param name="valkeyVersion">The field valkey_version of the server's INFO.</param>
    public Dictionary<string, string> SettingChanges(ServerSetup now, string valkeyVersion)
    {
        var inConfigFile = ConfigText.Settings(Config);
        var changes = Settings().Where(IsNew).ToDictionary();
        var removed = State.LastSentSettings?.Keys.Except(DesiredSettings.Keys).Where(now.Settings.ContainsKey) ?? [];
        foreach (var name in removed)
        {
            var fallback = inConfigFile.GetValueOrDefault(name) ?? KnownDirectives.DefaultOf(name, valkeyVersion);
            if (fallback is not null)
                changes[name] = fallback;
        }

        // Somebody may have raised maxmemory by hand, and only an update that has checked the data may lower it.
        if (AmountIn(changes) < AmountIn(now.Settings))
            changes.Remove(MaxMemory);

        // A reload lifts no fence. And it only lowers the number of replicas that a master needs, because new replicas
        // may not exist yet: the resource Topology raises the number when they do.
        var needsFewerReplicas = WriteFence.ReplicasIn(changes) < WriteFence.ReplicasIn(now.Settings);
        if (!needsFewerReplicas || WriteFence.IsAnyIn(now.Settings))
            changes.Remove(WriteFence.ReplicasSetting);
        return changes;

        static long? AmountIn(IReadOnlyDictionary<string, string> settings) =>
            ConfigText.AmountOf(settings.GetValueOrDefault(MaxMemory, ""));
    }

    /// <summary>The min-replicas-to-write of a server that isn't fenced.</summary>
    public string DeclaredMinReplicas() => DeclaredValue(WriteFence.ReplicasSetting, "0");

    /// <summary>The value of a directive in the live settings, or else in redis.conf.</summary>
    public string DeclaredValue(string directive, string defaultValue) =>
        ConfigText.Settings($"{Config}\n{Access.Settings}").GetValueOrDefault(directive, defaultValue);

    /// <summary>The directives for ports and TLS, which are set together; none if the server has them all.</summary>
    /// <param name="hasNewCertificates">Whether the server must read <see cref="TlsFiles"/> again.</param>
    public Dictionary<string, string> PortChanges(bool hasNewCertificates) =>
        hasNewCertificates || Ports().Any(IsNew) ? Ports() : [];

    private Dictionary<string, string> Settings()
    {
        var settings = ConfigText.Settings($"{Budget}\n{State.MemoryShare}\n{Access.Settings}");
        if (Access.PeerPassword != "")
            settings[Kind == ServerKind.Sentinel ? "auth-pass" : "masterauth"] = Access.PeerPassword;
        return settings;
    }

    /// <summary>The digests with which a user can log in, or "nopass".</summary>
    private static HashSet<string> PasswordsIn(string[] rules)
    {
        var isOn = rules.Select(rule => rule.ToLowerInvariant()).LastOrDefault(rule => rule is "on" or "off") == "on";
        return isOn ? [.. rules.Where(PasswordText.IsAclWord)] : [];
    }

    private string WithAddedPasswords(string line)
    {
        var added = State.AddedPasswords?.FirstOrDefault(
            known => line.StartsWith($"user {known.User} ", StringComparison.Ordinal));
        return added is null ? line : $"{line} {added.AclWords}";
    }

    private static bool IsSentinelUser(string line) =>
        line.StartsWith($"user {PodLayout.SentinelUser} ", StringComparison.Ordinal);

    private bool IsNew(KeyValuePair<string, string> setting) =>
        State.LastSentSettings?.GetValueOrDefault(setting.Key) != setting.Value;

    /// <summary>A server that never had TLS gets no directive for it, because its image may not support it.</summary>
    private Dictionary<string, string> Ports()
    {
        var plain = Kind == ServerKind.Sentinel ? PodLayout.SentinelPort : PodLayout.ServerPort;

        // A member of a cluster would report closed ports to the others, so it converts its files while it serves.
        var isOpen = Kind == ServerKind.Cluster || (Kind != ServerKind.TestPod && State.Conversion == Conversion.None);
        var ports = TlsFiles.ToDictionary(file => file.Directive, file => file.Path);
        if (ports.Count > 0)
        {
            ports["tls-auth-clients"] = Access.Ports.Contains("mutual") ? "yes" : "optional";
            ports["tls-port"] = $"{(isOpen && Access.Ports.Contains("tls") ? plain + 1 : 0)}";
            if (Kind is ServerKind.Member or ServerKind.Sentinel or ServerKind.Cluster)
                ports["tls-replication"] = Access.IsInternalTls ? "yes" : "no";
            if (Kind == ServerKind.Cluster)
                ports["tls-cluster"] = ports["tls-replication"];
        }

        // A running server only gives up TLS on its bus if the same command switches the protection off.
        if (State.KnowsBusProtection && !Access.IsInternalTls)
            ports[BusProtection.Directive] = "no";

        foreach (var (name, value) in Announcement?.Directives(Host, Access, Config) ?? [])
            ports[name] = value;

        ports["port"] = $"{(isOpen && Access.Ports.Contains("plain") ? plain : 0)}";
        return ports;
    }
}
