using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;

namespace RedisInfra.Provider.Tests.Zookeeper;

/// <summary>What can be said of an ensemble that nobody can reach.</summary>
public sealed class ZookeeperTests
{
    private static readonly Urn s_drain = TopologyBags.Drain;
    private static readonly Urn s_topology = TopologyBags.Topology;
    private readonly FakeEngine _engine = new();
    private readonly RedisInfraProvider _provider;

    public ZookeeperTests() => _provider = new FakeKubernetes().Provider(_engine);

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Check_OddSize_SaysNothing(int size) => Assert.Empty(await CheckAsync(Ensemble(size)));

    [Fact]
    public async Task Drain_FirstAndWhenGrowing_TellsTheSizeWithoutAskingAnybody()
    {
        var created = await _provider.Create(
            new CreateRequest(s_drain, Ensemble(3), TimeSpan.Zero, preview: false), CancellationToken.None);
        var grown = await UpdateAsync(s_drain, Ensemble(3), Ensemble(5), preview: false);

        Assert.Equal("prod/cache", created.Id);
        Assert.Equal((3, 5), (SizeOf(created.Outputs!), SizeOf(grown.Outputs!)));
        Assert.Empty(_engine.Lines);
    }

    /// <summary>Neither an error nor "no change".</summary>
    [Fact]
    public async Task Preview_NobodyToAsk_SaysThatItIsUnknown()
    {
        await UpdateAsync(s_drain, Ensemble(5), Ensemble(3), preview: true);
        await UpdateAsync(s_topology, Ensemble(3), Ensemble(5), preview: true);

        Assert.Equal(2, _engine.Unchecked.Count());
    }

    private Task<UpdateResponse> UpdateAsync(
        Urn urn, ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> desired,
        bool preview) => _provider.Update(
        new UpdateRequest(urn, "zk", old, desired, TimeSpan.Zero, [], preview, old), CancellationToken.None);

    private static int SizeOf(IDictionary<string, PropertyValue> outputs) => TopologyBags.SafePods(outputs).Length;

    private async Task<List<string>> CheckAsync(ImmutableDictionary<string, PropertyValue> inputs) =>
        [.. ((await _provider.Check(new CheckRequest(s_drain, [], inputs, []), CancellationToken.None)).Failures ?? [])
            .Select(failure => failure.Reason)];

    private static ImmutableDictionary<string, PropertyValue> Ensemble(int size) =>
        TopologyBags.Create(TopologyBags.Ensemble(size));
}
