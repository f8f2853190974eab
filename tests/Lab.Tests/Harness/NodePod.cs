namespace Lab.Tests.Harness;

/// <summary>A pod and its node, as the API server says it. The node and the address are "" until it has them.</summary>
/// <param name="Component">"node" for Redis, "server" for ZooKeeper, "sentinel", "proxy" and others.</param>
/// <param name="IsReady">False also for a terminating pod.</param>
internal sealed record NodePod(string Name, string Component, string Node, string Address, bool IsReady)
{
    /// <summary>The name without its last number, which the servers with the same data have in common.</summary>
    public string Shard => Name[..Name.LastIndexOf('-')];
}
