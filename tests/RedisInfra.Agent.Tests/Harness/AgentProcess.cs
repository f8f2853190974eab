using System.Text;
using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Agent.Events;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>
/// One run of the real supervisor in a simulated pod. All that it awaits depends on its clock, so a killed agent, whose
/// timers never fire, stops wherever it is.
/// </summary>
internal sealed class AgentProcess : IProcesses, IDecisionLog
{
    private readonly World _world;
    private readonly SimulatedPod _pod;
    private bool _isAlive = true;
    private Action? _onTermination;

    public AgentProcess(World world, SimulatedPod pod)
    {
        _world = world;
        _pod = pod;
        var time = new SimulatedTime(world.Agenda, world.Pump, () => _isAlive);
        Network = new SimulatedNetwork(world, pod, time);
        var agentsPod = new Pod(ReadVariable)
        {
            Time = time,
            Files = pod.Files,
            Processes = this,
            Network = Network,
            Log = this,
            RunInBackground = work => work(),
        };
        Events = agentsPod.Events;
        Supervisor = Supervisors.Create(agentsPod, pod.Kind);
        _ = RunAsync();
    }

    public Supervisor Supervisor { get; }

    public EventRecorder Events { get; }

    public SimulatedNetwork Network { get; }

    public void Kill() => _isAlive = false;

    /// <summary>Sends SIGTERM. The agent does all that needs no time, even if it is killed next.</summary>
    public void Terminate() => _onTermination?.Invoke();

    public void Write(string decision, string reason, IReadOnlyList<Diagnostic>? diagnostics = null) =>
        _world.Log($"agent of {_pod.Host}: {decision}, {reason}");

    public IEnumerable<ProcessEntry> List() => _pod.ListProcesses();

    public ServerProcess? Find(int id) => _pod.Process?.Id == id ? _pod.Process : null;

    public bool? HasOpenFile(ServerProcess process, string extension) =>
        process == _pod.Process ? extension == ".aof" && _pod.HasAofOpen : null;

    public MeasuredMemory? MeasureMemory(int id, long limit) => throw new NotSupportedException();

    public ProcessEntry? FindChild(int id) => throw new NotSupportedException();

    public void Signal(int id, ProcessSignal signal) => throw new NotSupportedException();

    public Stream OpenExecutable(int id) => Stream.Null;

    public ProcessEnd? ReadEnd(int id) => null;

    public void Kill(int id) => _pod.KillProcess(id);

    public bool WaitForExit(ServerProcess? process, TimeSpan timeout) => process != _pod.Process;

    public Stream? OpenGate() => _pod.IsAtGate ? new GateStream(_pod) : null;

    public IDisposable OnTermination(Action handler, bool preventsExit)
    {
        if (!preventsExit)
            throw _world.Fail($"the agent of {_pod.Host} prepares to empty its disk");
        _onTermination = handler;
        return Stream.Null;
    }

    private string? ReadVariable(string name) => _pod.Variable(name) ?? name switch
    {
        "POD_NAME" or PodLayout.Host => _pod.Host,
        PodLayout.PodIp => _pod.Ip,
        PodLayout.MasterName => "main",
        PodLayout.NodeName => _pod.NodeName,
        _ => null,
    };

    private async Task RunAsync()
    {
        try
        {
            await Supervisor.RunAsync();
            if (_isAlive)
                _pod.KillAgent(downFor: 1_000);
        }
        catch (Exception exception)
        {
            _world.Fail($"the agent of {_pod.Host} has crashed: {exception}");
        }
    }

    private sealed class GateStream(SimulatedPod pod) : MemoryStream
    {
        protected override void Dispose(bool disposing) => pod.ReadFromGate(Encoding.ASCII.GetString(ToArray()));
    }
}
