using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Pulumi.Experimental;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Ring;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Provider.Tests.Twemproxy;

/// <summary>A RedisStatefulSet and a TwemproxyDeployment move no keys, so their drains ask for consent.</summary>
public sealed class BuildingBlockDrainTests
{
    private readonly FakeEngine _engine = new();
    private readonly RedisInfraProvider _provider;

    public BuildingBlockDrainTests() => _provider = new FakeKubernetes().Provider(_engine);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Update_ProxiesGetAnotherServer_NeedsConsentOnce(bool isPreview)
    {
        var state = await CreateAsync(Proxies(Servers(3)));

        var refusal = await RefusalAsync(state, Proxies(Servers(4)), isPreview);
        Assert.Matches(
            "^RI3461 .*cache-3 is new.* about 2\\d % of the keys map to another server.*both rings", refusal);

        var allowed = Allowing(refusal, Proxies(Servers(4)));
        state = await UpdateAsync(state, allowed, isPreview);
        Assert.EndsWith("[effect: data-loss]", Assert.Single(_engine.Lines).Message);

        state = await UpdateAsync(state, Proxies(Servers(3)).SetItem("allowDataLoss", new("always")), isPreview);
        await RefusalAsync(state, allowed, isPreview);
    }

    [Fact]
    public async Task Update_ANameGetsAnotherAddress_CountsAsAnotherServer()
    {
        var state = await CreateAsync(Proxies(Servers(1)));

        var refusal = await RefusalAsync(state, Proxies([new("cache-0", "other.example", 6379, 1)]), isPreview: true);

        Assert.Matches("cache-0 is at another address.* 100 % ", refusal);
    }

    [Fact]
    public async Task Update_TheSameServersInAnotherOrder_SaysNothing()
    {
        await UpdateAsync(await CreateAsync(Proxies(Servers(3))), Proxies([.. Servers(3).Reverse()]), isPreview: true);

        Assert.Empty(_engine.Lines);
    }

    /// <summary>The volume of a server without a pod may have keys.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Update_AServerWithoutAPodLeaves_NeedsConsent(bool isPreview)
    {
        var state = await UpdateAsync(await CreateAsync(Set(2)), Set(3), isPreview);

        var refusal = await RefusalAsync(state, Set(2), isPreview);
        Assert.StartsWith("RI3461 servers \"cache\": cache-2 would be removed", refusal);

        state = await UpdateAsync(state, Allowing(refusal, Set(2)), isPreview);
        Assert.Equal(2, TopologyBags.SafePods(state).Length);
    }

    private static ImmutableArray<RingServer> Servers(int count) =>
        [.. Enumerable.Range(0, count).Select(i => new RingServer($"cache-{i}", $"cache-{i}.example", 6379, 1))];

    private static Bag Proxies(ImmutableArray<RingServer> servers) =>
        TopologyBags.Create(new ProxyRingSpec("cache", servers, RingHash.Fnv1aBits64, RingDistribution.Ketama));

    private static Bag Set(int count) => TopologyBags.Create(new PoolSpec(
        "cache", Servers(count), RingHash.Fnv1aBits64, RingDistribution.Ketama, RingChangePolicy.Remap, Proxies: ""));

    private static Bag Allowing(string refusal, Bag inputs) =>
        inputs.SetItem("allowDataLoss", new PropertyValue(Regex.Match(refusal, "change-[0-9a-f]{8}").Value));

    private async Task<Bag> CreateAsync(Bag inputs) =>
        [.. (await _provider.Create(new(TopologyBags.Drain, inputs, TimeSpan.Zero, false), default)).Outputs!];

    private async Task<Bag> UpdateAsync(Bag state, Bag inputs, bool isPreview)
    {
        var old = state.RemoveRange(["safePods", "lastChangeId", "clusterIdentity"]);
        var response = await _provider.Update(
            new(TopologyBags.Drain, "prod/cache", state, inputs, TimeSpan.Zero, [], isPreview, old), default);
        return [.. response.Outputs!];
    }

    private async Task<string> RefusalAsync(Bag state, Bag inputs, bool isPreview) =>
        (await Assert.ThrowsAnyAsync<Exception>(() => UpdateAsync(state, inputs, isPreview))).Message;
}
