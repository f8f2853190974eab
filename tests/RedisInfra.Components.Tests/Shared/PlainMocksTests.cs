using Moq;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Shared;

/// <summary>The mocks in users' own tests return the inputs, so each output of a provider is null.</summary>
public sealed class PlainMocksTests
{
    [Theory]
    [MemberData(nameof(MonitoredTopologies.Names), MemberType = typeof(MonitoredTopologies))]
    public async Task Component_WithoutOutputsOfProviders_IsDeclared(string topology)
    {
        var mocks = new Mock<IMocks>();
        mocks.Setup(one => one.NewResourceAsync(It.IsAny<MockResourceArgs>()))
            .ReturnsAsync((MockResourceArgs args) => (args.Name, args.Inputs));

        var resources = await Deployment.TestAsync(
            mocks.Object, new TestOptions { IsPreview = false },
            () => MonitoredTopologies.Declare(topology, new(), new()));

        Assert.NotEmpty(resources.OfType<Pulumi.Kubernetes.Apps.V1.StatefulSet>());
    }
}
