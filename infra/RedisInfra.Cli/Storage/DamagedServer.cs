using RedisInfra.Cli.Deployed;
using RedisInfra.Kubernetes.Pods;

namespace RedisInfra.Cli.Storage;

/// <summary>A server that can't read its files.</summary>
/// <param name="Damage">What is damaged, and how much of it.</param>
/// <param name="ReadableZxid">The last transaction that a ZooKeeper server can read; null for Redis.</param>
internal sealed record DamagedServer(PodLocation Location, PodAgent Agent, string Damage, long? ReadableZxid)
{
    public string Pod => Agent.Pod;

    public string Id => $"{Location.Namespace}/{Pod}";

    public override string ToString() => $"{Id}: {Damage}";
}
