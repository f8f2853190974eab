using System.Collections.Immutable;
using System.Diagnostics;
using System.Net.Sockets;
using Redis.Tests.Servers;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Servers;
using RedisInfra.Provider.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Harness;

/// <summary>
/// A pod that is two processes here: the agent that the provider carries, and a server with the redis.conf of a
/// component. It has a folder and an address of loopback of its own.
/// </summary>
/// <param name="version">Of the server; null for the machine's own.</param>
internal sealed class LocalPod(string? version = null) : IServer, IAsyncDisposable
{
    /// <summary>All that redis.conf has a meaning for.</summary>
    public const string Password = "a-\"quoted\"-\\pass'word#$HOME:{x}";

    private static readonly HttpClient s_kubelet = new(new SocketsHttpHandler { UseProxy = false });
    private static int s_pods;
    private readonly string _root = Directory.CreateTempSubdirectory("redisinfra-pod-").FullName;
    private RespConnection? _connection;
    private string _config = "";
    private int _versions;

    public string Address { get; } =
        $"127.{Random.Shared.Next(2, 250)}.60.{(Interlocked.Increment(ref s_pods) % 250) + 1}";

    public Process? Agent { get; private set; }

    public Process? Server { get; private set; }

    /// <summary>Those that are declared.</summary>
    public IReadOnlyList<RedisModule> Modules { get; set; } = [];

    public ServerConfigValues Values =>
        new(Quantity.Parse("256Mi"), 50, ImmutableDictionary<string, string>.Empty, Modules);

    /// <summary>What the annotation of the next pod has; null for the budget of <see cref="Values"/>.</summary>
    public string? Budget { get; set; }

    /// <summary>More lines of redis.conf.</summary>
    public string Config { get; init; } = "";

    public int? HangSeconds { get; init; }

    public ServerKind Kind { get; init; }

    /// <summary>More variables of the agent.</summary>
    public Dictionary<string, string> Environment { get; } = new() { ["POD_NAME"] = "cache-0" };

    /// <summary>Where the data is.</summary>
    public string Store => Directory.CreateDirectory(PathOf(PodLayout.DataFolder)).FullName;

    /// <summary>What both processes have printed.</summary>
    public string Log => File.Exists(PathOf("/log")) ? File.ReadAllText(PathOf("/log")) : "";

    public ServerBuild Build { get; } = new(version ?? TestServers.System);

    public string PathOf(string path) => _root + path;

    /// <summary>Replaces the mounted files at once, as the kubelet does.</summary>
    /// <returns>Their revision.</returns>
    public string Mount(string users = "", string settings = "", params (string Name, string Text)[] others)
    {
        var (access, folder) = (PathOf(PodLayout.AccessFolder), $"..{++_versions}");
        var isValkeyCluster = Kind == ServerKind.Cluster && Build.Name == TestServers.Valkey91;
        var replica = isValkeyCluster ? SystemUser.ValkeyClusterReplica : SystemUser.Replica;
        SystemUser[] own = Kind == ServerKind.Server ? [SystemUser.Admin]
            : [SystemUser.Admin, replica, SystemUser.Sentinel, SystemUser.Proxy, SystemUser.Exporter];
        if (Kind is ServerKind.Member or ServerKind.Cluster)
            settings = $"{ReplicaLink.PingSetting} {ReplicaLink.DefaultPingSeconds}\n{settings}";
        if (Kind != ServerKind.Sentinel)
            own = [.. own, SystemUser.Restore];
        var revision = AccessFiles.Write(
            $"{access}/{folder}", AccessFiles.Default(Password) + users, own, Kind == ServerKind.Sentinel, settings);
        foreach (var (name, text) in others.Prepend(("tls.crt", "")).Prepend(("external", "")))
            File.WriteAllText($"{access}/{folder}/{name}", text);
        Publish(access, folder);
        return revision;
    }

    /// <summary>Replaces the value of a user's own Secret.</summary>
    public void MountPassword(string path, string value)
    {
        var (volume, folder) = (PathOf(PodLayout.PasswordsFolder), $"..{++_versions}");
        Directory.CreateDirectory(Path.GetDirectoryName($"{volume}/{folder}/{path}")!);
        File.WriteAllText($"{volume}/{folder}/{path}", value);
        Publish(volume, folder);
    }

    /// <summary>Writes the program that the provider carries.</summary>
    public void MountAgent()
    {
        Directory.CreateDirectory(PathOf(PodLayout.AgentFolder));
        foreach (var (name, content) in AgentProgram.Files)
            File.WriteAllBytes(PathOf($"{PodLayout.AgentFolder}/{name}"), content);
    }

    /// <summary>Starts a new pod on the files that are there, and waits until it is ready.</summary>
    public async Task StartAsync(RedisPersistence persistence, CancellationToken cancellationToken)
    {
        await CreateAsync(persistence, cancellationToken);
        await UntilReadyAsync(true, cancellationToken);
    }

    /// <summary>Starts a new pod, and kills all of it after so many lines of its log.</summary>
    public async Task StartAndKillAsync(RedisPersistence persistence, int lines, CancellationToken cancellationToken)
    {
        await CreateAsync(persistence, cancellationToken);
        while (Log.Count(character => character == '\n') < lines && !await IsReadyAsync(cancellationToken))
            await Task.Delay(5, cancellationToken);
        await KillAsync(cancellationToken);
    }

    /// <summary>Unlike in a real pod, the budget has the declared percentage.</summary>
    public static string BudgetOf(ServerConfigValues values)
    {
        var conf = new RedisConf();
        conf.Budget(values);
        return $"{conf}{values.Declared.ConfigLine}";
    }

    /// <summary>Starts a new pod of a single server.</summary>
    public Task CreateAsync(RedisPersistence persistence, CancellationToken cancellationToken) => CreateAsync(
        Config + ServerConfig.Render(new RedisStorage.Claims(), persistence, Values), cancellationToken);

    /// <summary>Starts a new pod: first the agent, and the server when that answers.</summary>
    public async Task CreateAsync(string config, CancellationToken cancellationToken)
    {
        await KillAsync(cancellationToken);
        foreach (var folder in new[] { PodLayout.RunFolder, PodLayout.ConfigFolder })
            Directory.CreateDirectory(PathOf(folder));
        Array.ForEach(Directory.GetFiles(PathOf(PodLayout.RunFolder)), File.Delete);
        File.Delete(PathOf("/log"));
        if (Kind is not (ServerKind.Sentinel or ServerKind.Proxy))
            Environment[PodLayout.MemoryBudget] = Budget ?? BudgetOf(Values);
        MountAgent();
        if (_versions == 0)
            Mount();
        _config = config.Replace("bind * -::*", $"bind {Address}").Replace("dir /data", $"dir {Store}")
            .Replace(PodLayout.RunFolder, PathOf(PodLayout.RunFolder));
        WriteConfig();
        await StartAgentAsync(cancellationToken);
        StartServer();
    }

    /// <summary>Gives it an append-only file with these commands. Words are separated by |.</summary>
    public void Seed(IEnumerable<string> commands)
    {
        var files = Directory.CreateDirectory(Path.Combine(Store, "appendonlydir")).FullName;
        var text = string.Concat(commands.Select(command => command.Split('|')).Select(
            words => $"*{words.Length}\r\n" + string.Concat(words.Select(word => $"${word.Length}\r\n{word}\r\n"))));
        File.WriteAllText($"{files}/appendonly.aof.1.incr.aof", text);
        File.WriteAllText($"{files}/appendonly.aof.manifest", "file appendonly.aof.1.incr.aof seq 1 type i\n");
    }

    public Task StartAgentAsync(CancellationToken cancellationToken) =>
        StartAgentAsync(Kind.Command(), cancellationToken);

    public async Task StartAgentAsync(string command, CancellationToken cancellationToken)
    {
        End(Agent);
        Agent = LaunchAgent(command);
        while (!await ProbeAsync(PodLayout.LivePath, cancellationToken))
        {
            Assert.False(Agent.HasExited, Log);
            await Task.Delay(20, cancellationToken);
        }
    }

    /// <summary>Starts its container, or starts it again.</summary>
    public void StartServer()
    {
        End(Server);
        var loop = (Kind == ServerKind.Proxy ? NutcrackerConfig.Scripts : SentinelConfigs.SentinelScripts)["start.sh"]
            .Replace(PodLayout.RunFolder, PathOf(PodLayout.RunFolder));
        File.WriteAllText(PathOf("/loop"), loop.Replace("\"$1\"", Build.ServerProgram));
        WriteConfig();
        Server = Launch(Kind is ServerKind.Sentinel or ServerKind.Proxy
            ? $"sh {PathOf("/loop")}" : $"{Build.ServerProgram} {PathOf(PodLayout.Config)}");
    }

    public Task<bool> IsReadyAsync(CancellationToken cancellationToken) =>
        ProbeAsync(PodLayout.ReadyPath, cancellationToken);

    /// <summary>As the kubelet asks; status 0 if nobody listens.</summary>
    public async Task<(int Status, string Output)> GetAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            using var answer = await s_kubelet.GetAsync(
                $"http://{Address}:{PodLayout.ProbePort}{path}", cancellationToken);
            return ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync(cancellationToken));
        }
        catch (HttpRequestException)
        {
            return (0, "");
        }
    }

    public Task UntilReadyAsync(bool isReady, CancellationToken cancellationToken) =>
        UntilAsync(async () => await IsReadyAsync(cancellationToken) == isReady, cancellationToken);

    public Task UntilLoggedAsync(string text, CancellationToken cancellationToken) =>
        UntilAsync(() => Task.FromResult(Log.Contains(text)), cancellationToken);

    /// <summary>Waits until something holds. If it never does, the failure shows the log.</summary>
    public async Task UntilAsync(Func<Task<bool>> holds, CancellationToken cancellationToken)
    {
        try
        {
            while (!await holds())
                await Task.Delay(20, cancellationToken);
        }
        catch (OperationCanceledException)
        {
            Assert.Fail($"it didn't happen in time:\n{Log}");
        }
    }

    public async Task<AgentReply> CallAsync(
        AgentCall call, CancellationToken cancellationToken, string? credential = null)
    {
        await using var stream = await ConnectAsync(PodLayout.CallPort, cancellationToken);
        return await PodAgent.SendAsync(
            stream, new(credential ?? AccessFiles.PasswordOf(SystemUser.Admin), call), cancellationToken);
    }

    public async Task<RespValue[]> SendAsync(CancellationToken cancellationToken, params RespCommand[] commands)
    {
        if (_connection is not { IsOpen: true })
        {
            _connection = await RespConnection.ConnectAsync(
                new()
                {
                    Name = Address,
                    Connect = token => ConnectAsync(ServerDefaults.Port, token),
                    Password = Password,
                    CommandTimeout = TimeSpan.FromSeconds(20),
                },
                cancellationToken);
        }

        return await _connection.ExecuteManyAsync(commands, cancellationToken);
    }

    public async ValueTask<Stream> ConnectAsync(int port, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(Address, port, cancellationToken);
        return new NetworkStream(socket, ownsSocket: true);
    }

    /// <summary>kill -9 for the whole pod.</summary>
    public async Task KillAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        End(Server);
        End(Agent);
        (Server, Agent) = (null, null);
        if (_connection is not null)
            await _connection.DisposeAsync();
    }

    /// <summary>Runs the hooks that come before a stop.</summary>
    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        using var leave = LaunchAgent(PodLayout.LeaveCommand);
        await ProbeAsync(PodLayout.StopPath, cancellationToken);
        await leave.WaitForExitAsync(cancellationToken);
    }

    /// <summary>As the kubelet does: first the hooks, then the server, then the agent.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await LeaveAsync(cancellationToken);
        Assert.Equal(0, Signals.Kill(Server!.Id, 15));
        await Server.WaitForExitAsync(cancellationToken);
        await KillAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync(CancellationToken.None);
        Directory.Delete(_root, recursive: true);
    }

    public static void End(Process? container)
    {
        if (container is not null)
            Signals.KillGroup(container);
        container?.Dispose();
    }

    private static void Publish(string volume, string folder)
    {
        File.CreateSymbolicLink($"{volume}/..new", folder);
        Assert.Equal(0, Signals.Rename($"{volume}/..new", $"{volume}/..data"));
    }

    private async Task<bool> ProbeAsync(string path, CancellationToken cancellationToken) =>
        (await GetAsync(path, cancellationToken)).Status == 200;

    /// <summary>In Kubernetes it is read-only. Here, Sentinels make the server rewrite it.</summary>
    private void WriteConfig()
    {
        var path = PathOf(Kind switch
        {
            ServerKind.Sentinel => PodLayout.SentinelTemplate,
            ServerKind.Proxy => PodLayout.ProxyConfig,
            _ => PodLayout.Config,
        });
        // The agent may be reading it, and must not find it empty.
        File.WriteAllText($"{path}.new", _config);
        File.Move($"{path}.new", path, overwrite: true);
    }

    public Process LaunchAgent(string command) =>
        Launch($"dotnet {PathOf(PodLayout.AgentFolder)}/{PodLayout.AgentProgram} {command}");

    public Process Launch(string command)
    {
        var start = new ProcessStartInfo("setsid", ["sh", "-c", $"exec {command} >> {PathOf("/log")} 2>&1"]);
        (start.Environment["POD_ROOT"], start.Environment["POD_ADDRESS"]) = (_root, Address);
        foreach (var (name, value) in AgentPod.Runtime.Concat(Environment.Select(one => (one.Key, one.Value))))
            start.Environment[name] = value;
        if (HangSeconds is { } seconds)
            start.Environment[PodLayout.HangTimeout] = $"{seconds}";
        return Process.Start(start)!;
    }
}
