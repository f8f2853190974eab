using System.Diagnostics;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;

namespace Redis.Tests.Backups;

/// <summary>The pod of a Job as processes: agent, rclone and temporary server. Its target is a folder.</summary>
internal sealed class BackupPod : IAsyncDisposable
{
    private const string WithoutRootAccess = "setpriv --bounding-set=-dac_override,-dac_read_search --inh-caps=-all ";

    private readonly LocalPod _pod;
    private readonly CancellationToken _token;
    private readonly List<Process> _containers = [];

    public BackupPod(BackedUpServers servers, CancellationToken token)
        : this(servers.Topology, servers.Declared, servers.Version, token) => Mount(servers.TlsFiles);

    public BackupPod(
        BackupTopology topology, IReadOnlyList<BackupServer> servers, string version, CancellationToken token)
    {
        (_pod, _token) = (new(version), token);
        Settings = new("shop/orders", topology, servers, "redis:8", Folder, new(Last: 100))
        {
            Timeout = TimeSpan.FromSeconds(30),
        };
        foreach (var (name, value) in BackupLayout.Runtime)
            Environment[name] = value;
        _pod.MountAgent();
        PrecompiledAgent.LinkInto(_pod.PathOf(PodLayout.AgentFolder));
        foreach (var folder in new[] { PodLayout.RunFolder, BackupLayout.Scratch, "/dev" })
            Directory.CreateDirectory(_pod.PathOf(folder));
        Mount(tlsFiles: []);
    }

    public BackupSettings Settings { get; set; }

    /// <summary>The deployment's servers as a test restore knows them.</summary>
    public RestoreRequest Declared { get; set; } = new() { Databases = 16 };

    /// <summary>More arguments of the test server.</summary>
    public string[] TestServerArguments { get; set; } = [];

    /// <summary>What the last Job that failed has left for the status of its pod.</summary>
    public string TerminationMessage => File.ReadAllText(_pod.PathOf("/dev/termination-log"));

    /// <summary>The variables of all containers.</summary>
    public Dictionary<string, string> Environment => _pod.Environment;

    /// <summary>Whether file permissions apply to rclone, even if the tests run as root.</summary>
    public bool ObeysPermissions { get; init; }

    public string Folder => _pod.Store;

    /// <summary>The arguments with which both temporary servers load the declared modules.</summary>
    public string[] Modules { get; set; } = [];

    /// <summary>What the containers of the last Job have printed.</summary>
    public string Log => _pod.Log;

    /// <summary>The folders with a readable manifest, oldest first.</summary>
    public IReadOnlyList<string> Ids =>
    [
        .. Directory.GetFiles(Folder, BackupManifest.FileName, SearchOption.AllDirectories)
            .Select(file => Path.GetFileName(Path.GetDirectoryName(file))!)
            .Where(id => ManifestOf(id) is not null).OrderBy(id => ManifestOf(id).Time),
    ];

    /// <summary>The report in the termination message.</summary>
    public HoldReport Report => Document.Read<LogLine>(TerminationMessage).Value!.Holds!;

    public string PathOf(string id, string file) =>
        Path.Combine(Directory.GetDirectories(Folder, id, SearchOption.AllDirectories).Single(), file);

    public BackupManifest ManifestOf(string id) =>
        Document.Read<BackupManifest>(File.ReadAllText(PathOf(id, BackupManifest.FileName))).Value!;

    public RestoreTest TestOf(string id) =>
        Document.Read<RestoreTest>(File.ReadAllText(PathOf(id, RestoreTest.FileName))).Value!;

    public void Encrypt(string key)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_pod.PathOf(BackupLayout.Key))!);
        File.WriteAllText(_pod.PathOf(BackupLayout.Key), key);
        Settings = Settings with { IsEncrypted = true };
    }

    /// <summary>Mounts the record of a restore; with an empty summary, that restore has finished.</summary>
    public void RecordUnfinishedRestore(string summary) =>
        MountFile($"{RestoreSecret.Folder}/{RestoreSecret.UnfinishedEntry}", summary);

    /// <summary>Mounts an entry of a Secret.</summary>
    public void MountFile(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_pod.PathOf(path))!);
        File.WriteAllText(_pod.PathOf(path), text);
    }

    /// <summary>Serves its folder as a bucket, which becomes its target.</summary>
    public Task<S3Server> UseS3Async(params string[] options)
    {
        Settings = Settings with { Target = S3Server.Target };
        return S3Server.StartAsync(Folder, FreePorts.Next(), Environment, _token, options);
    }

    /// <summary>From now on it restores into these servers. Its temporary server keeps its version.</summary>
    public void RestoreInto(BackedUpServers servers, RestoreRequest? request = null)
    {
        Mount(servers.TlsFiles);
        Settings = Settings with
        {
            Deployment = "new/orders",
            ClusterIdentity = "",
            RequiredFingerprint = null,
            Topology = servers.Topology,
            Servers = servers.Declared,
            Restore = (request ?? new() { Backup = RestoreRequest.Latest }) with
            {
                Databases = servers.Topology is BackupTopology.Cluster or BackupTopology.Twemproxy ? 1 : 16,
                Ring = servers.Topology == BackupTopology.Twemproxy ? RingFenceText.Lines(servers.Ring) : null,
            },
        };
    }

    /// <returns>The result of a Job that must succeed, and a line for each of its warnings.</returns>
    public async Task<string> SucceedsAsync(string command)
    {
        Assert.True(await RunAsync(command) == 0, Log);
        var lastLine = Log.Split('\n').Select(line => Document.Read<LogLine>(line).Value).OfType<LogLine>().Last();
        Assert.DoesNotContain("\nRI", lastLine.Reason);
        return lastLine.Reason + string.Concat(lastLine.Diagnostics.Select(finding => $"\n{finding}"));
    }

    /// <returns>The id of the new backup.</returns>
    public async Task<string> BackUpAsync()
    {
        await SucceedsAsync(BackupLayout.RunCommand);
        return Ids[^1];
    }

    public Task PassesAsync(string id = "") => SucceedsAsync($"{BackupLayout.TestCommand} {id}");

    /// <summary>Runs a Job that must fail with a message that matches.</summary>
    public async Task FailsAsync(string command, string pattern, string decision = "fail")
    {
        Assert.True(await RunAsync(command) == 1, Log);
        Assert.Matches($"\"decision\":\"{decision}\",\"reason\":\"{pattern}", Log);
        var lastLine = Document.Read<LogLine>(Log.Split('\n').Last(line => line.Contains("\"decision\""))).Value!;
        Assert.Equal(lastLine.Reason, string.Join('\n', lastLine.Diagnostics));
    }

    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(string command)
    {
        var agent = await StartAsync(command);
        await _pod.UntilAsync(() => Task.FromResult(agent.HasExited), _token);
        return agent.ExitCode;
    }

    /// <summary>Starts a Job in a new pod.</summary>
    /// <returns>Its agent.</returns>
    public async Task<Process> StartAsync(string command)
    {
        Kill();
        Array.ForEach([_pod.PathOf("/log"), .. Directory.GetFiles(_pod.PathOf(PodLayout.RunFolder))], File.Delete);
        var isTest = command.StartsWith(BackupLayout.TestCommand, StringComparison.Ordinal);
        var test = isTest ? new RestoreTestSpec(Declared, SystemUser.Restore.Rules!) { Port = FreePorts.Next() } : null;
        Environment[BackupLayout.Settings] = Document.Write(Settings with { Test = test });
        if (test is not null)
        {
            var arguments = BackupLayout.TestServerArguments(test.Port, Settings.Topology);
            LaunchServer([.. arguments, "--logfile", "/dev/null", .. TestServerArguments, .. Modules]);
        }

        var prefix = ObeysPermissions && System.Environment.IsPrivilegedProcess ? WithoutRootAccess : "";
        Launch(prefix + await Rclone.FindAsync(_token), BackupLayout.RcloneArguments);
        if (command.Contains("restore", StringComparison.Ordinal))
            LaunchServer([.. BackupLayout.ServerArguments, .. Modules]);
        _containers.Add(_pod.LaunchAgent(command));
        return _containers[^1];
    }

    public Task UntilLoggedAsync(string text) => _pod.UntilLoggedAsync(text, _token);

    /// <summary>A restore logs its first key, and then each percent of its keys.</summary>
    public Task UntilCopiedAsync(int percent) =>
        _pod.UntilAsync(() => Task.FromResult(Log.AsSpan().Count("\"copy\"") > percent), _token);

    public ValueTask<Stream> ConnectAsync() => _pod.ConnectAsync(PodLayout.CallPort, _token);

    public void Kill()
    {
        _containers.ForEach(LocalPod.End);
        _containers.Clear();
    }

    public ValueTask DisposeAsync()
    {
        Kill();
        return _pod.DisposeAsync();
    }

    private void Mount((string Name, string Text)[] tlsFiles) => _pod.Mount(others:
    [
        .. new[] { SystemUser.Backup, SystemUser.Restore }.Select(user => (user.Task, AccessFiles.PasswordOf(user))),
        .. tlsFiles,
    ]);

    private void LaunchServer(IEnumerable<string> arguments)
    {
        var server = _pod.Build.Server(arguments);
        Launch(server.FileName, server.ArgumentList);
    }

    private void Launch(string program, IEnumerable<string> arguments) => _containers.Add(_pod.Launch(
        $"{program} " + string.Join(' ', arguments.Select(argument => $"'{argument}'"))
            .Replace(PodLayout.RunFolder, _pod.PathOf(PodLayout.RunFolder))
            .Replace(BackupLayout.Scratch, _pod.PathOf(BackupLayout.Scratch))));
}
