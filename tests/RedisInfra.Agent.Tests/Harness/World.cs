using System.Net;
using RedisInfra.Admin.Tests.Cluster.Simulation.Engine;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>
/// Pods with simulated servers and real agents, in one thread and in virtual time. A seed determines all that happens.
/// Times are in milliseconds.
/// </summary>
internal abstract class World
{
    private readonly SeededRandom _random;
    private readonly List<SimulatedPod> _pods = [];
    private SimulationFailure? _failure;

    protected World(int seed)
    {
        Seed = seed;
        _random = new((ulong)seed);
        Agenda = new(_random.Fork());
        Pump = new(Agenda);
        Datacenter = new(this);
    }

    public int Seed { get; }

    public Agenda Agenda { get; }

    public Pump Pump { get; }

    public Datacenter Datacenter { get; }

    /// <summary>Until then, the clients write nothing.</summary>
    public long QuietUntil { get; set; }

    public long Now => Agenda.NowUs / 1_000;

    /// <summary>Is told what happens, to understand a seed that fails.</summary>
    public Action<string>? Trace { get; init; }

    public Deception Deception { get; init; } = new();

    /// <summary>Whether servers take writes although they are fenced, to show what the fence prevents.</summary>
    public bool IgnoresFences { get; init; }

    /// <summary>The share of the requests to other pods that get no answer, in percent.</summary>
    public virtual int LossPercent => 0;

    /// <summary>A number from <paramref name="min"/> up to, but not including, <paramref name="limit"/>.</summary>
    public int Between(int min, int limit) => _random.Between(min, limit - 1);

    public bool OneIn(int count) => _random.OneIn(count);

    public T Pick<T>(IReadOnlyList<T> items) => _random.Pick(items);

    public void Log(string message) => Trace?.Invoke($"{Now,7} {message}");

    /// <summary>Adds a pod to the network, and returns its address.</summary>
    public IPAddress Add(SimulatedPod pod)
    {
        _pods.Add(pod);
        return new([10, 0, 0, (byte)_pods.Count]);
    }

    public SimulatedPod? FindPod(string? hostOrIp) => _pods.Find(pod => pod.Host == hostOrIp || pod.Ip == hostOrIp);

    public SimulatedPod FindPod(IPAddress address) => _pods.Find(pod => pod.Address.Equals(address))!;

    /// <summary>Whether a connection that the first pod opens to the second pod works.</summary>
    public virtual bool Connects(SimulatedPod first, SimulatedPod second) => Datacenter.Connects(first, second);

    /// <summary>Fails the run, even if the caller is a background task of an agent that nobody awaits.</summary>
    public SimulationFailure Fail(string message) => _failure ??= new($"Seed {Seed}, after {Now} ms: {message}.");

    /// <summary>Starts a routine that yields the milliseconds until it goes on.</summary>
    public void Begin(IEnumerable<int> routine)
    {
        var steps = routine.GetEnumerator();
        Agenda.After(0, Continue);

        void Continue()
        {
            if (steps.MoveNext())
                Agenda.After(steps.Current * 1_000L, Continue);
        }
    }

    /// <exception cref="SimulationFailure">A rule was broken.</exception>
    public void Pass(int milliseconds)
    {
        using var context = Pump.Enter();
        Pump.Until(() => _failure is not null, Agenda.NowUs + (milliseconds * 1_000L));
        if (_failure is not null)
            throw _failure;
    }

    /// <summary>Calls the agent of a pod, as the command line does, and waits for the reply.</summary>
    public AgentReply Call(SimulatedPod pod, AgentCall call)
    {
        AgentReply? reply = null;
        Agenda.After(0, () => _ = CallAsync());
        while (reply is null)
            Pass(50);
        return reply;

        async Task CallAsync()
        {
            try
            {
                reply = await pod.Agent!.Supervisor.AnswerAsync(call);
            }
            catch (Exception exception)
            {
                Fail($"the call {call} to {pod.Host} has failed: {exception}");
            }
        }
    }

    /// <summary>Lets time pass until a story, which only awaits the simulation, has ended.</summary>
    /// <exception cref="SimulationFailure">A rule was broken.</exception>
    public void Run(Func<Task> story, int limitMs)
    {
        using var context = Pump.Enter();
        var running = story();
        if (!Pump.Until(() => _failure is not null || running.IsCompleted, Agenda.NowUs + (limitMs * 1_000L)))
            Fail("the run doesn't end");
        if (running.Exception is { InnerException: { } exception })
            Fail($"{exception}");
        if (_failure is not null)
            throw _failure;
    }
}

/// <summary>A simulation has lost data, or doesn't recover.</summary>
internal sealed class SimulationFailure(string message) : Exception(message);

/// <summary>Lies that blind one guard of the agents, to show that a simulation finds the resulting loss.</summary>
internal sealed record Deception
{
    /// <summary>Changes what agents see of a file. Null hides the file.</summary>
    public Func<FileEntry, FileEntry?> File { get; init; } = file => file;

    /// <summary>Changes a server's reply to INFO.</summary>
    public Func<string, string> Info { get; init; } = info => info;

    /// <summary>Replaces the answer of an agent that is down or cut off, given its host.</summary>
    public Func<string, PeerMessage>? UnreachableAgent { get; init; }
}
