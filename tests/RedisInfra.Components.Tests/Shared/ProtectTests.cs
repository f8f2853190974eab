using System.Text.Json;
using Pulumi;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components.Tests.Shared;

/// <summary>Which children inherit the option Protect. A child inherits it unless it sets the option itself.</summary>
public sealed class ProtectTests
{
    [Theory]
    [InlineData("cluster", "drain last-check rollout")]
    [InlineData("sentinel", "drain last-check rollout")]
    [InlineData("zookeeper", "drain last-check rollout")]
    [InlineData("standalone", "last-check rollout server volumes")]
    [InlineData("twemproxy", "a a-drain a-rollout a-topology b-drain b-topology last-check proxy")]
    public async Task Children_AnyTopology_OnlyThoseInheritThatGuardData(string topology, string roles)
    {
        var children = await ChildrenAsync(options => MonitoredTopologies.Declare(topology, new(), new(), options));

        Assert.Equal(roles.Split(' ').Select(role => $"cache-{role}"), Heirs(children));
    }

    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Mark_AnyTopology_NotesTheProtection(string topology)
    {
        var run = await ClusterRun.OfAsync(
            () => MonitoredTopologies.Declare(topology, new(), new(), new() { Protect = true }));

        Assert.Contains(ProtectedAnnotation.Key, JsonSerializer.Serialize(run.Mocks.InputsOf("cache-mark")));
    }

    private static IEnumerable<string> Heirs(List<ResourceTransformationArgs> children) => children
        .Where(child => child.Options is { Protect: not false, Parent: { } parent }
            && (parent.GetResourceName() == "cache" || parent is RedisStatefulSet or TwemproxyDeployment))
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
