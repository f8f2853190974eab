using Pulumi;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Common;

/// <summary>Which children inherit the option Protect. A child inherits it unless it sets the option itself.</summary>
public sealed class ProtectTests
{
    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Children_AnyTopology_OnlyThoseInheritThatAreDeletedBeforeData(string topology)
    {
        var children = await ChildrenAsync(options => MonitoredTopologies.Declare(topology, new(), new(), options));

        string[] pools = topology == "twemproxy" ? ["cache-a-topology", "cache-b-topology"] : [];
        Assert.Equal([.. pools, "cache-last-check"], Heirs(children));
    }

    private static IEnumerable<string> Heirs(List<ResourceTransformationArgs> children) => children
        .Where(child => child.Options is { Protect: not false, Parent: { } parent }
            && parent.GetResourceName() == "cache")
        .Select(child => child.Resource.GetResourceName()).Order(StringComparer.Ordinal);

    internal static async Task<List<ResourceTransformationArgs>> ChildrenAsync(
        Action<ComponentResourceOptions> declare)
    {
        var children = new List<ResourceTransformationArgs>();
        await ClusterRun.OfAsync(() => declare(new()
        {
            Protect = true,
            ResourceTransformations =
            {
                seen =>
                {
                    children.Add(seen);
                    return null;
                },
            },
        }));
        return children;
    }
}
