using System.Net;
using RedisInfra.Agent.Cluster;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Security.Planning;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Memory;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Servers;

/// <summary>
/// The files of a Redis server or a Sentinel: its mounted configuration, its data folder, and the state that the agent
/// saves about the server.
/// </summary>
internal sealed class ServerFiles
{
    private Dictionary<string, string>? _declared;
    private MountedAccess? _access;

    public ServerFiles(Pod pod, ServerKind kind)
    {
        Pod = pod;
        Kind = kind;
        Config = pod.ReadMounted(kind == ServerKind.Sentinel ? PodLayout.SentinelTemplate : PodLayout.Config);
        Data = new DataFolder(pod);
        Cluster = new ClusterFiles(this);
        // Guids come from the kernel's random source, and need no library for cryptography.
        State = StateFile.Read<ServerState>(pod)
            ?? new ServerState($"{Guid.NewGuid():N}{Guid.NewGuid():N}");
        ReadBudget();
    }

    public Pod Pod { get; }

    public ServerKind Kind { get; }

    /// <summary>The content of redis.conf or sentinel.conf.</summary>
    public string Config { get; }

    /// <summary>Null for a Sentinel.</summary>
    public DeclaredMemory? Memory { get; private set; }

    /// <summary>The declared maxmemory that applies to this server now, in bytes; 0 for none.</summary>
    public long MaxMemory { get; private set; }

    /// <summary>The addresses at which the server listens, unless its clients are kept away.</summary>
    public string DeclaredBind => DeclaredValue(ServerSetup.Bind, "* -::*");

    public DataFolder Data { get; }

    public ClusterFiles Cluster { get; }

    public ServerState State { get; private set; }

    /// <summary>Whether the server that <see cref="State"/> describes still runs.</summary>
    public bool IsServerRunning => Pod.Processes.IsRunning(State.Process);

    /// <summary>The users, settings, ports and certificates that are mounted now.</summary>
    public MountedAccess Access
    {
        get
        {
            var folder = Pod.Access;
            var passwords = AccessFolder.TryOpen(Pod.Files, Pod.PathOf(PodLayout.PasswordsFolder));
            var version = folder.Version + passwords?.Version;
            if (_access is { } known && known.Version == version)
                return known;

            _access = ReadAccess(folder) with { Version = version, Passwords = ReadPasswords(folder, passwords) };
            return _access;
        }
    }

    /// <summary>
    /// The TLS settings for connections to the servers of other pods; null if those connections don't use TLS.
    /// </summary>
    public TlsSettings? InternalTls
    {
        get
        {
            if (!Access.IsInternalTls || Configure(State).State.Certificates?.Used is not { } used)
                return null;
            return new()
            {
                CaCertificate = used.CaCertificate,
                ClientCertificate = (used.Certificate, used.Key),
                // Certificates don't contain the addresses by which the master of a shard knows its replicas.
                SkipNameCheck = Kind == ServerKind.Cluster,
            };
        }
    }

    /// <summary>The login for the pod's own server. It must never be sent over the network.</summary>
    public Login AdminLogin => new(PodLayout.AdminUser, Access.AdminPassword);

    /// <summary>The login for the server of a peer. It only works at this address.</summary>
    public Login PeerLoginAt(IPAddress address) =>
        new(PeerUser.Name, PeerUser.PasswordAt($"{address}", Access.AdminPassword));

    /// <summary>The value of a directive in redis.conf.</summary>
    /// <exception cref="FormatException">The file can't be parsed.</exception>
    public string DeclaredValue(string directive, string defaultValue)
    {
        _declared ??= ConfigText.Settings(Config);
        return _declared.GetValueOrDefault(directive, defaultValue);
    }

    /// <summary>The configuration that a server in this state should have now.</summary>
    public ServerConfiguration Configure(ServerState state)
    {
        var access = Access;
        var certificates = CertificateRotation.Next(state.Certificates, access.Certificates, Pod.Time.GetUtcNow());
        var share = MemoryShare.Choose(BudgetIn(state), access.Settings, state.MemoryShare);
        var added = AddedPasswords.Next(state.AddedPasswords, access.Passwords);
        var next = state with { Certificates = certificates, MemoryShare = share, AddedPasswords = added };
        return new(Config, access, next)
        {
            Root = Pod.Root,
            Kind = Kind,
            Budget = BudgetIn(state),
            Host = Pod.Host,
            PodIp = Pod.Address?.ToString() ?? Pod.Variable(PodLayout.PodIp),
            Announcement = Kind == ServerKind.Cluster ? Cluster.Announcement : null,
        };
    }

    public void Save(ServerState state)
    {
        if (state != State)
            StateFile.Write(Pod, state);
        var hasOtherBudget = (state.GrownBudget, state.MemoryShare) != (State.GrownBudget, State.MemoryShare);
        State = state;
        if (hasOtherBudget)
            ReadBudget();
    }

    public void WriteTlsFiles(ServerConfiguration configuration)
    {
        foreach (var file in configuration.TlsFiles)
            Pod.Files.Write(file.Path, file.Content);
    }

    /// <summary>The variable only changes when the agent restarts.</summary>
    private string BudgetIn(ServerState state) => state.GrownBudget ?? Pod.Variable(PodLayout.MemoryBudget);

    private void ReadBudget()
    {
        var budget = BudgetIn(State);
        Memory = DeclaredMemory.In(budget);
        MaxMemory = MemoryShare.MaxMemoryOf(budget, State.MemoryShare ?? "");
    }

    /// <param name="passwords">Null in a pod that mounts no passwords, or hasn't been restarted for them yet.</param>
    private List<MountedPassword> ReadPasswords(AccessFolder access, AccessFolder? passwords)
    {
        var sources = Document.Read<PasswordSources>(access.Find(PasswordSources.File)).Value?.Users ?? [];
        return
        [
            .. from source in sources
               where source.IsAtSentinels == (Kind == ServerKind.Sentinel)
               let value = passwords?.Find(source.Path)
               let isValid = value is not null && PasswordText.FindFault(value, source.AllowsShort) is null
               select new MountedPassword(source, isValid ? PasswordText.ToAclWord(value) : null),
        ];
    }

    private MountedAccess ReadAccess(AccessFolder folder)
    {
        var settings = Kind == ServerKind.Sentinel ? "" : folder.Read("settings");
        var ports = folder.Read("ports").Split(' ');
        return new(
            folder.Version, folder.Revision, folder.Read("users"), settings, ports, folder.AdminPassword,
            folder.Certificates)
        {
            IsInternalTls = folder.Read("internal") == "tls",
            External = Kind == ServerKind.Cluster ? folder.Read("external") : "",
            PeerPassword = Kind switch
            {
                ServerKind.Member or ServerKind.Cluster => folder.Read("replica"),
                ServerKind.Sentinel => folder.Read("sentinel"),
                _ => "",
            },
        };
    }
}
