using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// The process of one <c>up</c>. All that it awaits depends on its clock, so a killed process stops wherever it is.
/// </summary>
internal sealed class UpRun
{
    /// <summary>Longer than a late pod needs, or the expiry of a lease. The real limits are minutes.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(25);

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan s_callTimeout = TimeSpan.FromSeconds(10);

    private readonly LifecycleWorld _world;
    private readonly TaskCompletionSource _killed = new();
    private int? _stepsLeft;

    /// <param name="steps">The number of requests after which the process is killed; null for never.</param>
    public UpRun(LifecycleWorld world, int? steps)
    {
        _world = world;
        _stepsLeft = steps;
        Time = new SimulatedTime(world.Agenda, world.Pump, () => IsAlive);
    }

    public TimeProvider Time { get; }

    public bool IsAlive { get; private set; } = true;

    public Task Killed => _killed.Task;

    /// <summary>The argument allowDataLoss.</summary>
    public string Consent { get; init; } = "";

    /// <summary>Counts a request, before which the process may be killed.</summary>
    public void Count()
    {
        if (--_stepsLeft != 0)
            return;

        IsAlive = false;
        _world.Agenda.After(0, _killed.SetResult);
    }

    /// <summary>Counts a request, and lets it take some time.</summary>
    public Task StepAsync(int limitMs = 500)
    {
        Count();
        return Task.Delay(TimeSpan.FromMilliseconds(_world.Between(1, limitMs)), Time);
    }

    /// <exception cref="TimeoutException">The condition doesn't become true.</exception>
    public Task UntilAsync(string description, Func<bool> condition) =>
        new Wait(description, Patience, s_pollInterval, Time)
            .UntilAsync(() => Task.FromResult(condition()), CancellationToken.None);

    /// <summary>Calls an agent; null if it doesn't answer.</summary>
    public async Task<AgentReply?> CallAsync(ManagedPod pod, AgentCall call)
    {
        await StepAsync(20);
        if (pod.Agent is not { } agent)
            return null;

        var answer = agent.Supervisor.AnswerAsync(call);
        var wait = new Wait($"the agent of {pod.Name}", s_callTimeout, TimeSpan.FromMilliseconds(20), Time);
        return await wait.TryUntilAsync(() => answer.IsCompleted, CancellationToken.None) ? await answer : null;
    }
}
