using System.Net;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;
using RedisInfra.Model.Tls;

namespace RedisInfra.Agent;

/// <summary>The files of the pod: those that it mounts, and those that the agent writes into memory.</summary>
internal sealed class Pod
{
    private MountedAccess? _access;

    public Pod(ServerKind kind)
    {
        Kind = kind;
        Config = File.ReadAllText(PathOf(kind == ServerKind.Sentinel ? PodLayout.SentinelTemplate : PodLayout.Config));
        Data = new DataFolder(PathOf(PodLayout.DataFolder));
        // Guids come from the kernel's random source, and need no library for cryptography.
        State = StateFile.Read(StateFile.Default.ServerState)
            ?? new ServerState($"{Guid.NewGuid():N}{Guid.NewGuid():N}");
    }

    /// <summary>The folder that the pod's paths are in. Only tests have one: they run pods as processes.</summary>
    public static string Root { get; } = Variable("POD_ROOT");

    /// <summary>The address of loopback that such a pod has; null in Kubernetes.</summary>
    public static IPAddress? Address { get; } =
        Variable("POD_ADDRESS") is [_, ..] text ? IPAddress.Parse(text) : null;

    public ServerKind Kind { get; }

    public static string Name { get; } = Variable("POD_NAME");

    /// <summary>Whether the pod is about to stop.</summary>
    public static bool IsLeaving => File.Exists(PathOf(PodLayout.Leaving));

    /// <summary>The name by which other pods of a set reach it.</summary>
    public string Host { get; } = Variable(PodLayout.Host);

    /// <summary>The name of its set in Sentinel.</summary>
    public string MasterName { get; } = Variable(PodLayout.MasterName);

    /// <summary>The text of redis.conf or sentinel.conf.</summary>
    public string Config { get; }

    public DataFolder Data { get; }

    public ServerState State { get; private set; }

    /// <summary>The files that are mounted now.</summary>
    public MountedAccess Access
    {
        get
        {
            var files = AccessFolder.Now;
            return _access is { } known && known.Version == files.Version ? known : _access = new MountedAccess(
                files.Version, files.Revision, files.Read("users"),
                Kind == ServerKind.Sentinel ? "" : files.Read("settings"), files.Read("ports").Split(' '),
                files.Read(PodLayout.Credential), files.Certificates)
            {
                IsInternalTls = files.Read("internal") == "tls",
                External = Kind == ServerKind.Cluster ? files.Read("external") : "",
                PeerPassword = Kind switch
                {
                    ServerKind.Member or ServerKind.Cluster => files.Read("replica"),
                    ServerKind.Sentinel => files.Read("sentinel"),
                    _ => "",
                },
            };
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
            StateFile.Write(state, StateFile.Default.ServerState);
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

    /// <summary>Null only if there is no such file: one that can't be read must never look missing.</summary>
    public static string? Read(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    public static string Variable(string name) => Environment.GetEnvironmentVariable(name) ?? "";
}
