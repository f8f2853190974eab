using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Runs after the workloads have changed. It gives new servers their slots, keys or votes, and verifies that the
/// servers work together as declared.
/// </summary>
internal sealed class Topology(string name, TopologyArgs args, CustomResourceOptions? options = null)
    : RedisInfraResource<Topology, TopologyArgs>(name, args, options)
{
    /// <summary>For a cluster or a Sentinel set: "ok" if all servers agree, "stopped" or "degraded".</summary>
    [Output("state")]
    public Output<string> State { get; private set; } = null!;
}
