using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>The files of the pod: those that it mounts, and those that the agent writes into memory.</summary>
internal sealed partial class Pod
{
    private const string StateFile = $"{PodLayout.RunFolder}/agent.json";
    private MountedAccess? _access;

    public Pod(ServerKind kind)
    {
        Kind = kind;
        Config = File.ReadAllText(PathOf(kind == ServerKind.Sentinel ? PodLayout.SentinelTemplate : PodLayout.Config));
        Data = new DataFolder(PathOf(PodLayout.DataFolder));
        // Guids come from the kernel's random source, and need no library for cryptography.
        State = ReadState() ?? new ServerState($"{Guid.NewGuid():N}{Guid.NewGuid():N}");
        Directory.CreateDirectory(PathOf(PodLayout.TlsFolder));
        Linux.CreatePipe(PathOf(PodLayout.Gate));
    }

    /// <summary>The folder that the pod's paths are in. Only tests have one: they run pods as processes.</summary>
    public static string Root { get; } = Variable("POD_ROOT");

    /// <summary>The address of loopback that such a pod has; null in Kubernetes.</summary>
    public IPAddress? Address { get; } = Variable("POD_ADDRESS") is [_, ..] text ? IPAddress.Parse(text) : null;

    public ServerKind Kind { get; }

    public string Name { get; } = Variable("POD_NAME");

    /// <summary>The name by which other pods of a set reach it.</summary>
    public string Host { get; } = Variable(PodLayout.Host);

    /// <summary>The name of its set in Sentinel.</summary>
    public string MasterName { get; } = Variable(PodLayout.MasterName);

    /// <summary>The text of redis.conf or sentinel.conf.</summary>
    public string Config { get; }

    public DataFolder Data { get; }

    public ServerState State { get; private set; }

    /// <summary>The files that are mounted now, all of one version: the kubelet replaces a link to them.</summary>
    public MountedAccess Access
    {
        get
        {
            var folder = PathOf(PodLayout.AccessFolder);
            var version = new FileInfo($"{folder}/..data").LinkTarget ?? throw new IOException($"{folder} is empty");
            return _access is { } known && known.Version == version ? known : _access = new MountedAccess(
                version, Read("revision").Trim(), Read("users"), Kind == ServerKind.Sentinel ? "" : Read("settings"),
                Read("ports").Split(' '), Read(PodLayout.Credential),
                Read("tls.crt") is { Length: > 0 } own ? new(own, Read("tls.key"), Read("ca.crt")) : null)
            {
                IsInternalTls = Read("internal") == "tls",
                External = Kind == ServerKind.Cluster ? Read("external") : "",
                PeerPassword = Kind switch
                {
                    ServerKind.Member or ServerKind.Cluster => Read("replica"),
                    ServerKind.Sentinel => Read("sentinel"),
                    _ => "",
                },
            };

            string Read(string file) => File.ReadAllText($"{folder}/{version}/{file}");
        }
    }

    public static string PathOf(string path) => Root + path;

    /// <summary>What a server in this state should have now.</summary>
    public ServerConfiguration Configure(ServerState state)
    {
        var access = Access;
        var certificates =
            CertificateRotation.Next(state.Certificates, access.Certificates, TimeProvider.System.GetUtcNow());
        state = state with { Certificates = certificates };
        return new(Config, access, state)
        {
            Root = Root,
            Kind = Kind,
            Host = Host,
            Announcement = Kind == ServerKind.Cluster ? new NodeFiles(this).Announcement : null,
        };
    }

    public void Save(ServerState state)
    {
        if (state != State)
            Write(PathOf(StateFile), JsonSerializer.Serialize(state, StateJson.Default.ServerState));
        State = state;
    }

    /// <summary>Replaces a file at once, so that nobody reads half of it.</summary>
    public static void Write(string path, string text)
    {
        FileStreamOptions secret = new()
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        };
        using (var file = new StreamWriter($"{path}.new", secret))
        {
            file.Write(text);
            file.Flush();
            ((FileStream)file.BaseStream).Flush(flushToDisk: true);
        }

        File.Move($"{path}.new", path, overwrite: true);
    }

    public static void Write(IEnumerable<(string Directive, string Path, string Content)> files)
    {
        foreach (var (_, path, content) in files)
            Write(path, content);
    }

    private static string Variable(string name) => Environment.GetEnvironmentVariable(name) ?? "";

    private static ServerState? ReadState()
    {
        try
        {
            return JsonSerializer.Deserialize(File.ReadAllBytes(PathOf(StateFile)), StateJson.Default.ServerState);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    [JsonSourceGenerationOptions(UseStringEnumConverter = true, GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(ServerState))]
    private sealed partial class StateJson : JsonSerializerContext;
}
