using RedisInfra.Cli.Deployed;
using RedisInfra.Kubernetes.Pods;

namespace RedisInfra.Cli.Storage;

/// <summary>A server that can't read its files.</summary>
/// <param name="Damage">What is damaged, and how much of it.</param>
internal sealed record DamagedServer(PodLocation Location, PodAgent Agent, string Damage)
{
    public string Pod => Agent.Pod;

    public override string ToString() => $"{Location.Namespace}/{Pod}: {Damage}";
}
