using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Shared;

public sealed class FieldManagerTests
{
    /// <summary>Otherwise a state that has taken an object over is in conflict with the lost one.</summary>
    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Objects_AnyTopology_HaveTheSameManagerInEveryState(string topology)
    {
        var run = await ClusterRun.OfAsync(() => MonitoredTopologies.Declare(topology, new(), new()));

        Assert.All(
            run.Mocks.Requests.Where(request => request.Type!.StartsWith("kubernetes:", StringComparison.Ordinal)),
            request => Assert.Contains("pulumi.com/patchFieldManager", ManifestYaml.Write(request.Inputs["metadata"])));
    }
}
