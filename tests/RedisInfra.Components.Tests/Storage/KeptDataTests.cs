using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Storage;

public sealed class KeptDataTests
{
    /// <summary>The Kubernetes provider would refuse to create such an object again.</summary>
    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Children_AnyTopology_PulumiRetainsNone(string topology)
    {
        var retained = new List<string>();

        await ClusterRun.OfAsync(() => MonitoredTopologies.Declare(topology, null, null, new()
        {
            ResourceTransformations =
            {
                seen =>
                {
                    if (seen.Options.RetainOnDelete is true)
                        retained.Add(seen.Resource.GetResourceName());
                    return null;
                },
            },
        }));

        Assert.Empty(retained);
    }
}
