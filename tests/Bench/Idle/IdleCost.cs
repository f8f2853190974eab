namespace RedisInfra.Bench.Idle;

/// <summary>What pods that do nothing cost their node.</summary>
/// <param name="Name">Of their kind.</param>
/// <param name="Pods">How many.</param>
/// <param name="Without">What the machine did before they were there.</param>
/// <param name="With">What it did with them.</param>
internal sealed record IdleCost(string Name, int Pods, MachineWork Without, MachineWork With)
{
    /// <summary>Of one processor, for a pod, in percent: its containers, the kubelet, containerd, the kernel.</summary>
    public double Percent => Share(work => work.Busy);

    /// <summary>The part of it in the pod's containers.</summary>
    public double PercentInside => Share(work => work.InPods);

    /// <summary>The most private memory that an agent has, in bytes; null without agents.</summary>
    public long? AgentBytes { get; init; }

    /// <summary>The CPU time of agents, as a multiple of their Redis servers'; null without such servers.</summary>
    public double? AgentShare { get; init; }

    /// <summary>Started for all these pods.</summary>
    public double ProcessesPerSecond =>
        With.Processes / With.Elapsed.TotalSeconds - Without.Processes / Without.Elapsed.TotalSeconds;

    private double Share(Func<MachineWork, TimeSpan> part) =>
        100 * (part(With) / With.Elapsed - part(Without) / Without.Elapsed) / Pods;
}
