using System.Collections.Immutable;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Shared;

public sealed class DeploymentNameTests
{
    /// <summary>The preflight finds leftovers by this name, also those of a component inside of its own.</summary>
    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Children_OfOurProvider_AllNameTheDeclaredComponent(string topology)
    {
        var run = await ClusterRun.OfAsync(() => MonitoredTopologies.Declare(topology, new(), new()));

        var names = run.Mocks.Requests.Select(request => request.Inputs.GetValueOrDefault("kubernetes"))
            .OfType<ImmutableDictionary<string, object>>().Select(place => place.GetValueOrDefault("deployment"));
        Assert.Equal("cache", Assert.Single(names.Distinct()));
    }
}
