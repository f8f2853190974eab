using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Health.Declared;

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

    /// <summary>Otherwise the first preview of a change keeps the old fields, such as a port's old number.</summary>
    [Theory]
    [InlineData("standalone")]
    [InlineData("twemproxy")]
    public async Task Up_CreatesObjects_LeavesThemToTheManagerOfUpdates(string topology)
    {
        var stack = await FakeStack.DeployAsync(topology);

        string[] kinds = [Kinds.Service, Kinds.StatefulSet, Kinds.Deployment];
        var managers = kinds.SelectMany(kind => stack.Cluster.OfKind(kind))
            .Select(found => found["metadata"]!["managedFields"]![0]!)
            .Select(entry => $"{entry["manager"]} {entry["operation"]}");
        Assert.Equal(["pulumi-redisinfra Apply"], managers.Distinct());
    }
}
