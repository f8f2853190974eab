using System.Net;
using System.Net.Sockets;
using System.Text;
using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Agent.Adapters;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Agent.Tests.Zookeeper.Planning;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Agent.Zookeeper;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Zookeeper;

/// <summary>
/// The real supervisor of server 1 in virtual time, with files in a temporary folder that a test can damage. The other
/// servers only give fixed answers.
/// </summary>
internal sealed class DamagedPod : World, IProcesses, INetwork, IDecisionLog, IDisposable
{
    public const string LogFile = "/log/version-2/log.200000001";

    private readonly string _root = Directory.CreateTempSubdirectory("zookeeper-").FullName;
    private readonly int _size;
    private Pod? _pod;
    private Supervisor? _supervisor;

    public DamagedPod(int size) : base(seed: 1)
    {
        _size = size;
        Put($"{PodLayout.SetFolder}/{PodLayout.Servers}", $"{size}");
        Put($"{PodLayout.FoundedFolder}/{PodLayout.Founded}", $"{size}");
        Put(PodLayout.ZookeeperConfig, "");
        Put(PodLayout.Hosts, "");
        Put(PodLayout.JavaArguments, "");
        Put($"{PodLayout.AccessFolder}/1/{PodLayout.Credential}", "secret");
        File.CreateSymbolicLink(PathOf($"{PodLayout.AccessFolder}/..data"), "1");
        Put("/data/pair", "pair");
        Put("/log/pair", "pair");
        PutIntactData();
    }

    public bool OthersServe { get; set; }

    /// <summary>Whether the server's container waits for the agent. The server ends if a test sets this.</summary>
    public bool IsAtGate { get; set; } = true;

    public AgentStatus Status => _supervisor!.Status;

    public ZookeeperFiles Files => new(_pod!);

    public DateTimeOffset Time => _pod!.Time.GetUtcNow();

    public List<string> Decisions { get; } = [];

    bool INetwork.SupportsIPv6 => false;

    public string PathOf(string path) => _root + path;

    public void Put(string path, string text) => Put(path, Encoding.UTF8.GetBytes(text));

    public void Put(string path, byte[] bytes)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(path))!);
        File.WriteAllBytes(PathOf(path), bytes);
    }

    public void PutIntactData()
    {
        Put("/data/conf/zoo.cfg", $"dynamicConfigFile={PathOf("/data/conf/zoo.cfg.dynamic.5")}\n");
        Put("/data/conf/zoo.cfg.dynamic.5", SampleFiles.ServerList(_size));
        Put("/data/version-2/currentEpoch", "2");
        Put("/data/version-2/acceptedEpoch", "2");
        Put("/data/version-2/snapshot.0", SampleFiles.Snapshot());
        Put(LogFile, SampleFiles.Log(1, 2, 3));
    }

    /// <summary>Lets the agent run for some seconds.</summary>
    public void Run()
    {
        if (_supervisor is null)
            Agenda.After(0, StartAgent);
        Pass(5_000);
    }

    public AgentReply Repair(bool discard)
    {
        AgentReply? reply = null;
        Agenda.After(0, () => _ = AskAsync());
        Run();
        return reply ?? throw Fail("the agent hasn't answered");

        async Task AskAsync() => reply = await _supervisor!.AnswerAsync(new AgentCall.Repair(discard));
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    void IDecisionLog.Write(string decision, string reason, IReadOnlyList<Diagnostic>? diagnostics) =>
        Decisions.Add($"{decision}: {reason}");

    Stream? IProcesses.OpenGate() => IsAtGate ? new Exchange(PassGate) : null;

    IEnumerable<ProcessEntry> IProcesses.List() => [];

    ServerProcess? IProcesses.Find(int id) => null;

    bool? IProcesses.HasOpenFile(ServerProcess process, string extension) => null;

    Stream IProcesses.OpenExecutable(int id) => Stream.Null;

    ProcessEnd? IProcesses.ReadEnd(int id) => null;

    MeasuredMemory? IProcesses.MeasureMemory(int id, long limit) => throw new NotSupportedException();

    ProcessEntry? IProcesses.FindChild(int id) => throw new NotSupportedException();

    void IProcesses.Signal(int id, ProcessSignal signal) => throw new NotSupportedException();

    bool IProcesses.WaitForExit(ServerProcess? process, TimeSpan timeout) => throw new NotSupportedException();

    IDisposable IProcesses.OnTermination(Action handler, bool preventsExit) => throw new NotSupportedException();

    /// <summary>The last byte of an address is the id of the server.</summary>
    Task<IPAddress> INetwork.ResolveAsync(string host, CancellationToken cancellationToken) =>
        Task.FromResult(new IPAddress([10, 0, 0, (byte)(host["zk-".Length] - '0' + 1)]));

    Task<Stream> INetwork.ConnectAsync(EndPoint endPoint, CancellationToken cancellationToken)
    {
        var host = ((DnsEndPoint)endPoint).Host;
        if (!OthersServe || !host.StartsWith("10.", StringComparison.Ordinal))
            return Task.FromException<Stream>(new SocketException((int)SocketError.ConnectionRefused));
        var configuration = $"serverId={host[^1]}\n{SampleFiles.ServerList(_size)}version=5";
        var status = $"Zxid: 0x200000007\nMode: {(host[^1] == '2' ? "leader" : "follower")}\n";
        return Task.FromResult<Stream>(new Exchange(command => command == "conf" ? configuration : status));
    }

    Task<PeerMessage?> INetwork.QueryAgentAsync(
        EndPoint endPoint, PeerMessage question, string password, CancellationToken cancellationToken)
    {
        var id = ((IPEndPoint)endPoint).Address.GetAddressBytes()[^1];
        var saved = new SavedState(id, HasData: true, SampleFiles.ServerList(_size), Version: 5, Epoch: 2);
        return Task.FromResult<PeerMessage?>(new($"zk-{id - 1}.zk") { Zookeeper = saved });
    }

    Task INetwork.ServeAgentsAsync(Func<string> readPassword, Func<PeerMessage, Task<PeerMessage>> answer) =>
        new TaskCompletionSource().Task;

    Task<IRedisConnection> INetwork.ConnectToRedisAsync(
        EndPoint endPoint, string name, Login login, TlsSettings? tls, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    private string PassGate(string line)
    {
        IsAtGate = false;
        return "";
    }

    private void StartAgent()
    {
        Dictionary<string, string> variables =
            new() { ["POD_NAME"] = "zk-0", [PodLayout.Host] = "zk-0.zk", ["POD_ROOT"] = _root };
        _pod = new Pod(name => variables.GetValueOrDefault(name))
        {
            Time = new SimulatedTime(Agenda, Pump, () => true),
            Files = new DiskFiles(),
            Processes = this,
            Network = this,
            Log = this,
        };
        _supervisor = new ZookeeperSupervisor(_pod, hangTimeout: TimeSpan.FromMinutes(1));
        _ = _supervisor.RunAsync();
    }

    /// <summary>A stream from which the answer to what was written can be read.</summary>
    private sealed class Exchange(Func<string, string> answer) : MemoryStream
    {
        public override void Write(byte[] buffer, int offset, int count)
        {
            var bytes = Encoding.ASCII.GetBytes(answer(Encoding.ASCII.GetString(buffer, offset, count)));
            base.Write(bytes, 0, bytes.Length);
            Position = 0;
        }
    }
}
