using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Provider.Tests.Twemproxy;

/// <summary>What a preview says when the ring of a twemproxy pool changes.</summary>
public sealed class RingDrainTests
{
    private static readonly Urn s_urn = TopologyBags.Drain;
    private readonly FakeEngine _engine = new();
    private readonly RedisInfraProvider _provider;

    public RingDrainTests() => _provider = new FakeKubernetes().Provider(_engine);

    [Fact]
    public async Task Check_FirstOrUnchanged_SaysNothing()
    {
        Assert.Empty(await CheckAsync([], Ring()));
        Assert.Empty(await CheckAsync(Ring(), Ring()));
        Assert.Empty(_engine.Lines);
    }

    [Fact]
    public async Task Check_ShardsOfAPoolThatRefuses_Refused() => Assert.Matches(
        "^RI3461 pool \"cache/alpha\": .*cache-alpha-4, cache-alpha-5 are new.* 33 % ",
        Assert.Single(await CheckAsync(Ring(), Ring(shards: 6))));

    /// <summary>What each change of a ring moves; of the hash tag only keys that have one.</summary>
    [Theory]
    [InlineData("hash", "murmur", "hash was fnv1a_64, is murmur", 75)]
    [InlineData("distribution", "modula", "distribution was ketama, is modula", 75)]
    [InlineData("hashTag", "[]", "hash tag was \"{}\", is \"[]\"", 75)]
    public async Task Check_Remap_Warned(string name, string value, string what, int percent)
    {
        Assert.Empty(await CheckAsync(Ring(), With(Ring(onChange: "remap"), name, new(value))));
        Assert.Empty(await CheckAsync(Ring(), With(Ring(onChange: "move"), name, new(value))));

        var warning = Assert.Single(_engine.Lines).Message;
        Assert.StartsWith("RI3462 pool \"cache/alpha\": ", warning);
        Assert.Contains(what, warning);
        Assert.Contains($" {percent} % ", warning);
        Assert.EndsWith("[effect: data-loss]", warning);
    }

    /// <summary>
    /// Where the points are, not a fifth and a 109th: 109 shards have 156 points each, 108 have 160, so that keys move
    /// between shards that stay, too.
    /// </summary>
    [Theory]
    [InlineData(4, 3, 25)]
    [InlineData(4, 5, 18)]
    [InlineData(108, 109, 3)]
    public async Task Check_ShardsWithKetama_MovesTheirPartOnly(int before, int after, int percent)
    {
        await CheckAsync(Ring(before, onChange: "remap"), Ring(after, onChange: "remap"));

        Assert.Contains($"about {percent} % of its keys", Assert.Single(_engine.Lines).Message);
    }

    [Fact]
    public async Task Check_Weight_MovesWhatPointsOfAllShardsDo()
    {
        var heavy = With(Ring(onChange: "remap"), "shards", InputValues.Write(Servers([2, 1, 1, 1])));
        await CheckAsync(Ring(onChange: "remap"), heavy);

        // From a quarter to two fifths, and the others have 128 points each, not 160.
        Assert.Matches("cache-alpha-0 is weighted differently.* 23 % ", Assert.Single(_engine.Lines).Message);
    }

    [Theory]
    [InlineData("ketama")]
    [InlineData("modula")]
    public async Task Check_OrderOfServers_SaysNothing(string distribution)
    {
        var ring = With(Ring(), "distribution", new(distribution));
        var turned = With(ring, "shards", InputValues.Write(Servers([1, 1, 1, 1]).Reverse()));

        Assert.Empty(await CheckAsync(ring, turned));
        Assert.Empty(_engine.Lines);
    }

    /// <summary>Whether shards have replicas decides which pods they are.</summary>
    [Fact]
    public async Task Check_ShardsGetReplicas_RefusedUnlessTheirKeysAreGivenUp()
    {
        Member[] pair = [new("a", 0, 0, "a.b", 6379), new("c", 0, 1, "c.d", 6379)];
        var members = InputValues.Write(Enumerable.Range(0, 4).ToDictionary(i => $"cache-alpha-{i}", _ => pair));

        Assert.Contains("RI3469", Assert.Single(
            await CheckAsync(Ring(onChange: "move"), With(Ring(onChange: "move"), "members", members))));
        Assert.Contains("RI3469", Assert.Single(
            await CheckAsync(With(Ring(onChange: "move"), "members", members), Ring(onChange: "move"))));
        Assert.Empty(await CheckAsync(Ring(onChange: "remap"), With(Ring(onChange: "remap"), "members", members)));
    }

    [Fact]
    public async Task CreateAndUpdate_TellHowManyShardsThereMayBe()
    {
        var created = await _provider.Create(
            new CreateRequest(s_urn, Ring(), TimeSpan.Zero, preview: false), CancellationToken.None);

        Assert.Equal("prod/cache/alpha", created.Id);
        Assert.Equal(4, TopologyBags.SafePods(created.Outputs!).Length);
    }

    /// <summary>Consent codes depend on this id.</summary>
    [Fact]
    public async Task Update_Always_GivesEachChangeOfTheRingItsOwnId()
    {
        var created = await _provider.Create(
            new CreateRequest(s_urn, Ring(), TimeSpan.Zero, preview: false), CancellationToken.None);
        var first = created.Outputs!.ToImmutableDictionary();
        var allowed = Ring(5).SetItem("allowDataLoss", new("change-0123abcd"));

        var previewed = await UpdateAsync(first, Ring(5), isPreview: true);
        var grown = await UpdateAsync(first, allowed);
        var unchanged = await UpdateAsync(grown, Ring(5, onChange: "move"));
        var grownAgain = await UpdateAsync(await UpdateAsync(grown, Ring()), allowed);

        Assert.Equal(IdIn(previewed), IdIn(grown));
        Assert.Equal(IdIn(grown), IdIn(unchanged));
        Assert.NotEqual(IdIn(grown), IdIn(grownAgain));

        static string IdIn(ImmutableDictionary<string, PropertyValue> outputs) =>
            outputs.Require<string>("lastChangeId");
    }

    /// <summary>An update would need an answer from the shard that only these settings let start.</summary>
    [Fact]
    public async Task Diff_OnlyMemoryConsentAndLabelsChange_IsNoUpdate()
    {
        var old = Ring().SetItem("maxMemory", new(1e6));
        var declared = Ring().SetItem("maxMemory", new(2e6)).SetItem("allowDataLoss", new("always"));
        Assert.True(old["kubernetes"].TryGetMap(out var target));
        var labels = PropertyValues.Map(("commit", new PropertyValue("abc")));
        declared = declared.SetItem("kubernetes", new(target.Add("labels", labels)));

        var diff = await _provider.Diff(
            new DiffRequest(s_urn, "prod/cache/alpha", old, declared, [], old), CancellationToken.None);

        Assert.False(diff.Changes);
    }

    private async Task<ImmutableDictionary<string, PropertyValue>> UpdateAsync(
        ImmutableDictionary<string, PropertyValue> state, ImmutableDictionary<string, PropertyValue> inputs,
        bool isPreview = false)
    {
        var request = new UpdateRequest(
            s_urn, "prod/cache/alpha", state, inputs, TimeSpan.Zero, [], isPreview,
            state.RemoveRange(["safePods", "lastChangeId", "clusterIdentity"]));
        return (await _provider.Update(request, CancellationToken.None)).Outputs!.ToImmutableDictionary();
    }

    private static ImmutableDictionary<string, PropertyValue> Ring(int shards = 4, string onChange = "refuse")
    {
        var spec = new PoolSpec(
            "cache/alpha", Servers(Enumerable.Repeat(1, shards)), RingHash.Fnv1aBits64, RingDistribution.Ketama,
            Enum.Parse<RingChangePolicy>(onChange, ignoreCase: true), "app=cache");
        return TopologyBags.Create(spec with { HashTag = "{}" });
    }

    /// <summary>The inputs with another value for one property of the record.</summary>
    private static ImmutableDictionary<string, PropertyValue> With(
        ImmutableDictionary<string, PropertyValue> inputs, string name, PropertyValue value)
    {
        Assert.True(inputs["spec"].TryGetMap(out var spec));
        return inputs.SetItem("spec", new(spec.SetItem(name, value)));
    }

    private static ImmutableArray<RingServer> Servers(IEnumerable<int> weights) =>
        [.. weights.Select((weight, i) => new RingServer($"cache-alpha-{i}", $"cache-alpha-{i}.shards", 6379, weight))];

    private async Task<List<string>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs) =>
        [.. ((await _provider.Check(new CheckRequest(s_urn, old, inputs, []), CancellationToken.None)).Failures ?? [])
            .Select(failure => failure.Reason)];
}
