using RedisInfra.Agent.Events;
using RedisInfra.Agent.Pods;

namespace RedisInfra.Agent.Adapters;

/// <summary>The real pod of this process.</summary>
internal static class CurrentPod
{
    public static Pod Instance { get; } = Create();

    private static Pod Create() => new(Environment.GetEnvironmentVariable)
    {
        Time = TimeProvider.System,
        Files = new DiskFiles(),
        Processes = new LinuxProcesses(),
        Network = new SocketNetwork(),
        Log = new EventRecorder(TimeProvider.System, new JsonLog()),
    };
}
