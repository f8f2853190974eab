using RedisInfra.Cli.Status;
using RedisInfra.Kubernetes.Pods;

namespace RedisInfra.Cli.Storage;

/// <summary>A server that can't read its files.</summary>
/// <param name="Place">Where its pod is.</param>
/// <param name="Agent">Its agent.</param>
/// <param name="Damage">What is damaged, and how much of it.</param>
internal sealed record DamagedServer(PodLocation Place, PodAgent Agent, string Damage)
{
    public string Pod => Agent.Pod;

    public override string ToString() => $"{Place.Namespace}/{Pod}: {Damage}";
}
