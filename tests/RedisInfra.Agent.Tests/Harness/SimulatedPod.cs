using System.Net;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>
/// A pod and its kubelet, with what all kinds of servers have in common: a process that waits at the gate, settings,
/// and users. A subclass adds the server's data and replication.
/// </summary>
internal abstract class SimulatedPod
{
    private const string AccessVersion = "..1";

    private readonly World _world;
    private long _agentStartsAt;
    private long _containerStartsAt;
    private long _podStartsAt;
    private long? _stopDeadline;
    private int _processCount;

    protected SimulatedPod(World world, string host, ServerKind kind)
    {
        _world = world;
        Host = host;
        Kind = kind;
        Address = world.Add(this);
        Ip = $"{Address}";
        Files = new(world);
        MountAccess();
    }

    public string Host { get; }

    public ServerKind Kind { get; }

    public IPAddress Address { get; }

    public string Ip { get; }

    public MemoryFiles Files { get; }

    /// <summary>Null while the agent is down.</summary>
    public AgentProcess? Agent { get; private set; }

    /// <summary>Null while the server's container is down.</summary>
    public ServerProcess? Process { get; private set; }

    /// <summary>The id of an atomic import of slots that runs until it is canceled; null if there is none.</summary>
    public string? Import { get; set; }

    /// <summary>Whether the server has passed the gate, and listens.</summary>
    public bool IsStarted { get; private set; }

    public bool IsAtGate => Process is not null && !IsStarted;

    /// <summary>Whether the pod has ended, and its successor doesn't exist yet.</summary>
    public bool IsAbsent => Now < _podStartsAt;

    public bool IsLeaving => _stopDeadline is not null;

    /// <summary>Until then, the server's process hangs.</summary>
    public long FrozenUntil { get; set; }

    /// <summary>Until then, a replica hears its master and is heard, but gets no further with the writes.</summary>
    public long CongestedUntil { get; set; }

    /// <summary>The time that the agent needs to answer a peer, because it is starved of CPU.</summary>
    public int AgentDelay { get; set; }

    /// <summary>How far the server's clock is ahead. The agent's clock is always right.</summary>
    public long ClockError { get; set; }

    public bool IsFrozen => Now < FrozenUntil;

    public bool IsCongested => Now < CongestedUntil;

    /// <summary>Whether a PodDisruptionBudget counts the pod.</summary>
    public bool IsReady => Agent?.Supervisor.Status.IsReady is true && !IsLeaving;

    public virtual bool HasAofOpen => false;

    public virtual string? NodeName => null;

    /// <summary>The server's reply to CLIENT LIST; null if it refuses connections for raw commands.</summary>
    public virtual string? ClientList => null;

    /// <summary>Whether the pod accepts connections for Redis commands.</summary>
    public virtual bool Listens => IsStarted;

    /// <summary>Whether a fence makes the server refuse writes.</summary>
    public bool HasFence => !_world.IgnoresFences && WriteFence.IsAnyIn(Settings);

    protected long Now => _world.Now;

    protected Dictionary<string, string> Settings { get; private set; } = [];

    /// <summary>The rules of each ACL user.</summary>
    protected Dictionary<string, string[]> Users { get; private set; } = [];

    protected virtual string ConfigFiles => Files.Read(PodLayout.Config) + "\n" + Files.Read(PodLayout.NodeConfig);

    /// <summary>The section "server" of INFO.</summary>
    protected virtual string ServerInfo =>
        $"process_id:{Process?.Id}\nserver_time_usec:{UnixTimeAt(Now) * 1000}\n"
        + $"uptime_in_seconds:{(Now - (Process?.Start ?? 0)) / 1000}\n";

    private bool ReachesApiServer => _world.Datacenter.Reaches(this, Traffic.ApiServer);

    /// <summary>A time of the world on the server's clock, in milliseconds.</summary>
    public long UnixTimeAt(long time) => SimulatedTime.Start.ToUnixTimeMilliseconds() + time + ClockError;

    public string? SettingOf(string name) => Settings.GetValueOrDefault(name);

    public bool Hears(SimulatedPod other) => _world.Connects(this, other);

    public bool Reaches(SimulatedPod other) => Hears(other) && !other.IsFrozen;

    /// <summary>An environment variable that only this kind of pod has.</summary>
    public virtual string? Variable(string name) => null;

    public virtual IEnumerable<ProcessEntry> ListProcesses()
    {
        // A Sentinel's start script waits at the gate, and only then runs the Sentinel.
        var isServerAtGate = IsAtGate && Kind != ServerKind.Sentinel;
        return isServerAtGate ? [new(Process!.Id, ["redis-server", PodLayout.Config])] : [];
    }

    public virtual void KillProcess(int id)
    {
        if (Process?.Id == id)
            KillServer();
    }

    /// <summary>The agent has opened the gate, written the text, and closed the gate again.</summary>
    public virtual void ReadFromGate(string text) => PassGate();

    /// <summary>A connection for another protocol than Redis commands; null if it is refused.</summary>
    public virtual Stream? AcceptStream() => null;

    /// <summary>Mounts the redis.conf for the next server.</summary>
    public void Declare(Persistence persistence, string moreConfig = "") => Files.Put(PodLayout.Config, $"""
        appendonly {(persistence == Persistence.Aof ? "yes" : "no")}
        save {(persistence == Persistence.Snapshots ? "60 1" : "\"\"")}
        {moreConfig}
        """);

    /// <summary>Mounts the live settings. Call it before the world starts.</summary>
    public void MountSettings(string lines) => Files.Put($"{PodLayout.AccessFolder}/{AccessVersion}/settings", lines);

    public void MountList(string name, IEnumerable<string> lines) =>
        Files.Put($"{PodLayout.SetFolder}/{name}", string.Join('\n', lines));

    /// <summary>Starts the containers that are due, and ends a pod whose preStop hook has returned or failed.</summary>
    public void RunKubelet()
    {
        if (IsLeaving && (Agent is null || Agent.Supervisor.MayStop.IsCompleted || Now >= _stopDeadline))
            ShutDown();
        if (IsAbsent && !ReachesApiServer)
            _podStartsAt = Math.Max(_podStartsAt, Now + 1_000);
        if (IsAbsent)
            return;
        if (Agent is null && Now >= _agentStartsAt)
            Agent = new AgentProcess(_world, this);
        if (Process is null && Now >= _containerStartsAt && !IsLeaving)
            Process = new(++_processCount, Now);
    }

    /// <summary>Runs the preStop hooks, as after <c>kubectl delete pod</c>.</summary>
    public void Delete()
    {
        if (IsLeaving || IsAbsent || !ReachesApiServer)
            return;
        _world.Log($"{Host} is deleted");
        _stopDeadline = Now + (long)(Agent?.Supervisor.StopTimeout.TotalMilliseconds ?? 0);
        Files.WriteEmpty(PodLayout.Leaving);
        _world.Agenda.After(_world.Between(0, 100_000), () => Agent?.Supervisor.Wake());
    }

    public void KillAgent(int downFor)
    {
        _world.Log($"the agent of {Host} is killed for {downFor} ms");
        Agent?.Kill();
        Agent = null;
        _agentStartsAt = Math.Max(_agentStartsAt, Now + downFor);
    }

    /// <summary>The preStop hook has only run because the agent has failed its liveness probe.</summary>
    public void RestartOnlyAgent()
    {
        _stopDeadline = null;
        KillAgent(downFor: 1_000);
    }

    /// <summary>Ends the server's process at once. The kubelet restarts its container after the time.</summary>
    public void Crash(int downFor)
    {
        _world.Log($"the server of {Host} ends for {downFor} ms");
        if (IsStarted)
            OnExit();
        Process = null;
        IsStarted = false;
        FrozenUntil = 0;
        _containerStartsAt = Math.Max(_containerStartsAt, Now + downFor);
    }

    /// <summary>The agent has sent SIGKILL to the server.</summary>
    public virtual void KillServer() => Crash(_world.Between(100, 2_000));

    /// <summary>Ends the server and the agent at once. After the time, a new pod has the same name.</summary>
    public void Replace(int downFor, bool losesVolume = false)
    {
        Crash(downFor + _world.Between(0, 1_000));
        KillAgent(downFor);
        _podStartsAt = Math.Max(_podStartsAt, Now + downFor);
        _stopDeadline = null;
        Files.DeleteFolder(PodLayout.RunFolder, recursive: true);
        if (!losesVolume)
            return;
        _world.Log($"{Host} loses its volume");
        Files.DeleteFolder(PodLayout.DataFolder, recursive: true);
    }

    /// <summary>The server reads the configuration that its agent has written, and starts.</summary>
    public void PassGate()
    {
        var config = ConfigFiles;
        Settings = ConfigText.Settings(config);
        Settings.Remove("user");
        Users = ConfigText.Lines(config).Where(words => words[0] == "user")
            .ToDictionary(words => words[1], words => words[2..]);
        IsStarted = true;
        OnStart();
    }

    public RespValue Execute(string[] words) => words switch
    {
        ["INFO", .. var sections] => RespValue.Bulk(_world.Deception.Info(string.Concat(sections.Select(InfoOf)))),
        ["CONFIG", "GET", .. var names] => GetSettings(names),
        ["CONFIG", "SET", "min-replicas-to-write", not "0"] when Import is not null =>
            throw _world.Fail($"{Host} is fenced, and rejects the keys that it imports"),
        ["CONFIG", "SET", .. var pairs] => SetSettings(pairs),
        ["ACL", "LIST"] => Replies.Texts(Users.Select(user => $"user {user.Key} {string.Join(' ', user.Value)}")),
        ["ACL", "SETUSER", var name, .. var rules] => Ok(() => Users[name] = rules),
        ["ACL", "LOG", _] => Replies.Texts([]),
        ["ACL", "USERS"] => Replies.Texts(Users.Keys),
        ["CLIENT", "NO-EVICT" or "KILL", ..] => Replies.Ok,
        ["CLUSTER", "MIGRATION", "STATUS", "ALL"] when Import is not null =>
            RespValue.Create([Replies.Texts("id", Import, "operation", "import", "state", "accumulate-buffer")]),
        ["CLUSTER", "MIGRATION", "CANCEL", "ID", var id] when id == Import => Ok(() => Import = null),
        ["CLUSTER", "MIGRATION" or "GETSLOTMIGRATIONS", ..] => Replies.Error("ERR unknown subcommand"),
        _ => ExecuteOwn(words) ?? throw _world.Fail($"{Host} has no command {string.Join(' ', words)}"),
    };

    protected static RespValue Ok(Action change)
    {
        change();
        return Replies.Ok;
    }

    /// <summary>The reply to CLUSTER LINKS of a server that has heard the members with these node ids.</summary>
    protected static RespValue LinksFrom(IEnumerable<string> ids) =>
        RespValue.Create([.. ids.Select(id => Replies.Texts("direction", "from", "node", id))]);

    /// <summary>Sets the time at which a pod that is absent is created.</summary>
    protected void Schedule(long startsAt) => _podStartsAt = startsAt;

    protected abstract void OnStart();

    /// <summary>Called whenever a started server ends, also after a crash.</summary>
    protected abstract void OnExit();

    /// <summary>What the server does when it gets SIGTERM. It ends with a call of <see cref="Replace"/>.</summary>
    protected abstract void ShutDown();

    /// <summary>The lines of a section of INFO, each with its line break.</summary>
    protected abstract string Info(string section);

    /// <summary>Null for a command that this kind of server doesn't have.</summary>
    protected abstract RespValue? ExecuteOwn(string[] words);

    protected virtual void Set(string name, string value) => Settings[name] = value;

    private string InfoOf(string section) => section == "server" ? ServerInfo : Info(section);

    private RespValue GetSettings(string[] names)
    {
        var found = names is ["*"] ? Settings.Keys : names.Where(Settings.ContainsKey);
        return Replies.Texts(found.SelectMany(name => new[] { name, Settings[name] }));
    }

    private RespValue SetSettings(string[] pairs)
    {
        foreach (var pair in pairs.Chunk(2))
            Set(pair[0], pair[1]);
        return Replies.Ok;
    }

    private void MountAccess()
    {
        Files.Put($"{PodLayout.AccessFolder}/..data", AccessVersion);
        Mount("users", $"user {PodLayout.SentinelUser} reset on >secret +@all");
        Mount("ports", "plain");
        foreach (var password in new[] { PodLayout.Credential, "replica", "sentinel", "proxy", "password" })
            Mount(password, "secret");
        foreach (var unused in new[] { "revision", "settings", "internal", "external", "tls.crt" })
            Mount(unused, "");

        void Mount(string name, string text) => Files.Put($"{PodLayout.AccessFolder}/{AccessVersion}/{name}", text);
    }
}
