using Pulumi;
using Pulumi.Kubernetes.Apps.V1;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Shared;

namespace RedisInfra.Components.Tests.Rollout;

/// <summary>Pulumi updates a resource after its dependencies, and deletes it before them.</summary>
public sealed class StepOrderTests
{
    private List<ResourceTransformationArgs> _children = [];

    private IEnumerable<Resource> Steps => _children.Select(child => child.Resource).OfType<CustomResource>();

    [Theory, Topologies]
    public async Task Steps_Always_AreBetweenThePreflightAndTheHealthCheck(string topology)
    {
        await DeclareAsync(topology);
        var preflight = Steps.OfType<Components.Preflight>().First();
        var healthCheck = Steps.OfType<HealthCheck>().Single();

        foreach (var step in Steps.Except([preflight]))
            Assert.True((await BeforeAsync(step)).Contains(preflight), step.GetResourceName());
        Assert.Equal([healthCheck], Steps.Except(await BeforeAsync(healthCheck)));
    }

    [Theory, Topologies]
    public async Task Servers_Always_ChangeAfterTheirChecks(string topology)
    {
        await DeclareAsync(topology);
        var servers = Steps.OfType<StatefulSet>().Where(set => !set.GetResourceName().Contains("sentinel")).ToList();

        Assert.NotEmpty(servers);
        foreach (var set in servers)
        {
            var before = await BeforeAsync(set);
            Assert.Contains(before, step => step is ClusterIdentityCheck);
            Assert.Contains(before, step => step is DataCheck);
            Assert.Equal(topology != "standalone", before.Any(step => step is Drain));
        }
    }

    [Theory, Topologies]
    public async Task Rollout_Always_IsBetweenTheStatefulSetsAndTheTopology(string topology)
    {
        await DeclareAsync(topology);

        Assert.Empty(Steps.OfType<StatefulSet>().Except(await BeforeAsync(Steps.OfType<Components.Rollout>())));
        foreach (var formation in Steps.OfType<Topology>())
            Assert.Contains(await BeforeAsync(formation), step => step is Components.Rollout);
    }

    /// <summary>Agents keep unlisted pods out, so a list must neither shrink too early nor grow too late.</summary>
    [Theory]
    [InlineData("sentinel", "cache-set")]
    [InlineData("zookeeper", "cache-ensemble")]
    public async Task MemberList_Always_ChangesAfterTheDrainAndBeforeThePods(string topology, string name)
    {
        await DeclareAsync(topology);
        var list = Steps.Single(step => step.GetResourceName() == name);

        Assert.Contains(await BeforeAsync(list), step => step is Drain);
        foreach (var set in Steps.OfType<StatefulSet>())
            Assert.Contains(list, await BeforeAsync(set));
    }

    private async Task DeclareAsync(string topology) => _children =
        await ProtectTests.ChildrenAsync(options => MonitoredTopologies.Declare(topology, new(), options: options));

    /// <summary>The direct and indirect dependencies. A component stands for its children.</summary>
    private async Task<HashSet<Resource>> BeforeAsync(params IEnumerable<Resource> steps)
    {
        HashSet<Resource> found = [];
        var open = new Queue<Resource>(steps);
        while (open.TryDequeue(out var step))
        {
            var options = _children.Single(child => child.Resource == step).Options;
            var dependencies = await OutputUtilities.GetValueAsync(options.DependsOn.ToOutput());
            var parts = _children.Where(child => child.Options.Parent == step).Select(child => child.Resource);
            foreach (var earlier in dependencies.Concat(parts).Where(found.Add))
                open.Enqueue(earlier);
        }

        return found;
    }
}
