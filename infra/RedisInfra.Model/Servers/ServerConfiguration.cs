using RedisInfra.Model.Agents;

namespace RedisInfra.Model.Servers;

/// <summary>What a server should have: at its start as a file, and later as commands.</summary>
/// <param name="Config">The pod's redis.conf.</param>
/// <param name="Access">The files that the pod mounts now.</param>
/// <param name="State">What the agent remembers.</param>
public sealed record ServerConfiguration(string Config, MountedAccess Access, ServerState State)
{
    /// <summary>The user with which the agent logs in. It can't read or write keys.</summary>
    public const string AgentUser = "redisinfra-agent";

    private const string AgentRules = "+ping +info +config|get +config|set +acl|list +acl|setuser +acl|deluser "
        + "+bgsave +bgrewriteaof +client|no-evict";

    private const int PlainPort = 6379, TlsPort = 6380;

    /// <summary>The folder that the pod's paths are in. Only tests have one.</summary>
    public string Root { get; init; } = "";

    /// <summary>Whether the server only runs on trial, so that its ports stay closed.</summary>
    public bool IsTrial { get; init; }

    /// <summary>The paths and contents of the files that the directives for TLS name.</summary>
    public IReadOnlyList<(string Directive, string Path, string Content)> TlsFiles =>
        State.Certificates?.Used is not { } used ? [] :
        [
            ("tls-cert-file", $"{Root}{PodLayout.TlsFolder}/tls.crt", used.Certificate),
            ("tls-key-file", $"{Root}{PodLayout.TlsFolder}/tls.key", used.Key),
            ("tls-ca-cert-file", $"{Root}{PodLayout.TlsFolder}/ca.crt", used.Authority),
        ];

    /// <summary>The declared settings and the ports, as <see cref="ServerState.Given"/> has them afterwards.</summary>
    public Dictionary<string, string?> Wanted => ConfigText.Settings(Access.Settings).Concat(Ports())
        .ToDictionary(setting => setting.Key, string? (setting) => setting.Value);

    private string Users => $"{Access.Users}\nuser {string.Join(' ', SetAgentUser(State)[2..])}\n";

    /// <summary>The command that creates <see cref="AgentUser"/>.</summary>
    public static string[] SetAgentUser(ServerState state) =>
        ["ACL", "SETUSER", AgentUser, "reset", "on", $">{state.Password}", .. AgentRules.Split(' ')];

    /// <summary>The content of <see cref="PodLayout.NodeConfig"/>.</summary>
    /// <param name="modules">The modules that the image brings. A server doesn't start with one twice.</param>
    public string Render(IEnumerable<string> modules)
    {
        var declared = ConfigText.Lines(Config).Where(words => words is ["loadmodule", _, ..]).Select(w => w[1]);
        string[] lines =
        [
            .. modules.Except(declared).Select(path => $"loadmodule {ConfigText.Quote(path)}"),
            $"unixsocket {Root}{PodLayout.Socket}",
            .. Ports().Select(setting => $"{setting.Key} {setting.Value}"),
            // The server loads the files that are there.
            State.Conversion switch
            {
                Conversion.ToLog => "appendonly no",
                Conversion.ToSnapshot => "appendonly yes",
                _ => "",
            },
            Access.Settings,
            Users,
        ];
        return string.Join('\n', lines);
    }

    /// <summary>The commands after which a server has exactly the declared users.</summary>
    public IEnumerable<string[]> UserCommands(ServerSetup now)
    {
        var users = ConfigText.Lines(Users).ToList();
        return users.Select(string[] (words) => ["ACL", "SETUSER", .. words[1..]]).Concat(
            now.Users.Keys.Except(users.Select(words => words[1])).Select(string[] (name) => ["ACL", "DELUSER", name]));
    }

    /// <summary>The declared settings that the server may not have, and defaults for those that are removed.</summary>
    /// <param name="now">What it reports.</param>
    /// <param name="valkeyVersion">The field valkey_version of its INFO.</param>
    public Dictionary<string, string> SettingChanges(ServerSetup now, string valkeyVersion)
    {
        var (wanted, lasting) = (ConfigText.Settings(Access.Settings), ConfigText.Settings(Config));
        var changes = wanted.Where(IsNew).ToDictionary();
        foreach (var name in State.Given?.Keys.Except(Wanted.Keys).Where(now.Settings.ContainsKey) ?? [])
        {
            if ((lasting.GetValueOrDefault(name) ?? LiveDirectives.DefaultOf(name, valkeyVersion)) is { } usual)
                changes[name] = usual;
        }

        return changes;
    }

    /// <summary>The directives for ports and TLS, which are set together; none if the server has them all.</summary>
    /// <param name="hasNewCertificates">Whether the server must read <see cref="TlsFiles"/> again.</param>
    public Dictionary<string, string> PortChanges(bool hasNewCertificates) =>
        hasNewCertificates || Ports().Any(IsNew) ? Ports() : [];

    private bool IsNew(KeyValuePair<string, string> setting) =>
        State.Given?.GetValueOrDefault(setting.Key) != setting.Value;

    /// <summary>A server that never had TLS gets no directive for it, because its image may not support it.</summary>
    private Dictionary<string, string> Ports()
    {
        var isOpen = !IsTrial && State.Conversion == Conversion.None;
        var ports = TlsFiles.ToDictionary(file => file.Directive, file => file.Path);
        if (ports.Count > 0)
        {
            ports["tls-auth-clients"] = Access.Ports.Contains("mutual") ? "yes" : "optional";
            ports["tls-port"] = $"{(isOpen && Access.Ports.Contains("tls") ? TlsPort : 0)}";
        }

        ports["port"] = $"{(isOpen && Access.Ports.Contains("plain") ? PlainPort : 0)}";
        return ports;
    }
}
