using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Shared;

/// <summary>The engine passes RetainOnDelete on to every child that doesn't set the option itself.</summary>
public sealed class RetainOnDeleteTests
{
    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Constructor_OptionIsSet_IsRefused(string topology)
    {
        var refused = await Assert.ThrowsAnyAsync<Exception>(() => ClusterRun.OfAsync(
            () => MonitoredTopologies.Declare(topology, new(), new(), new() { RetainOnDelete = true })));

        Assert.Contains("RI2015 ", refused.Message);
    }

    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Children_AnyTopology_AllInheritTheOption(string topology)
    {
        var children = await ProtectTests.ChildrenAsync(
            options => MonitoredTopologies.Declare(topology, new(), new(), options));

        Assert.All(children, child => Assert.Null(child.Options.RetainOnDelete));
    }
}
