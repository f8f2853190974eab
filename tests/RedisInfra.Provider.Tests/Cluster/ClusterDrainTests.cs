using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Cluster;

/// <summary>What a cluster's Drain does without any server: checks, names, and previews that reach nobody.</summary>
public sealed class ClusterDrainTests
{
    private static readonly Urn s_urn = TopologyBags.Drain;
    private readonly FakeEngine _engine = new();
    private readonly RedisInfraProvider _provider;

    public ClusterDrainTests() => _provider = new FakeKubernetes().Provider(_engine);

    [Theory]
    [InlineData(3, 1, 4, 1)]
    [InlineData(4, 1, 3, 1)]
    [InlineData(3, 1, 3, 2)]
    public async Task Check_ShardsOrReplicasComeOrGo_NoFailures(int s1, int r1, int s2, int r2) =>
        Assert.Empty(await CheckAsync(Inputs(s1, r1), Inputs(s2, r2)));

    [Fact]
    public async Task Preview_NamespaceIsUnknown_StillKnowsShardsAndSafePods()
    {
        var declared = Keeping(3, 3).SetItem("domain", PropertyValue.Computed)
            .SetItem("kubernetes", Bags.Map(("namespace", PropertyValue.Computed)));
        var response = await _provider.Check(new CheckRequest(s_urn, Keeping(3, 2), declared, []), default);

        var updated = await UpdateAsync(Keeping(3, 2), response.Inputs!.ToImmutableDictionary(), preview: true);

        Assert.Equal("001122012", Shards(updated.Outputs!));
        Assert.Equal(9, TopologyBags.SafePods(updated.Outputs!).Length);
    }

    /// <summary>With two replicas instead of one, pod 2 is declared in another shard.</summary>
    [Fact]
    public async Task Check_MembersWouldChangeTheirShards_Refused() =>
        Assert.Equal(["RI4607"], await CheckAsync(Single(3, 2), Single(3, 3)));

    /// <summary>One StatefulSet for all: who stands keeps the shard, new pods fill the places.</summary>
    [Theory]
    [InlineData(2, 3, 3, "001122012")]
    [InlineData(2, 4, 2, "00112233")]
    [InlineData(3, 3, 2, "002112")]
    public async Task Check_MembersKeepTheirShards_OnlyThoseWithoutAPlaceGetOne(
        int before, int shards, int members, string expected)
    {
        var response = await _provider.Check(new CheckRequest(
            s_urn, Keeping(3, before), Keeping(shards, members), []), CancellationToken.None);

        Assert.Empty(response.Failures ?? []);
        Assert.Equal(expected, Shards(response.Inputs!));
        // Again, from what was noted then.
        var again = await _provider.Check(new CheckRequest(
            s_urn, response.Inputs!.ToImmutableDictionary(), Keeping(shards, members), []), CancellationToken.None);
        Assert.Equal(expected, Shards(again.Inputs!));
    }

    [Fact]
    public async Task Check_AFirstDeployment_IsAsDeclared()
    {
        var response = await _provider.Check(
            new CheckRequest(s_urn, [], Keeping(3, 2), []), CancellationToken.None);

        Assert.Equal("001122", Shards(response.Inputs!));
    }

    [Fact]
    public async Task Update_AReplicaCarriesAnotherShardOn_PreviewNamesWhoLeavesAndWhoChanges()
    {
        var checkedInputs = (await _provider.Check(new CheckRequest(
            s_urn, Keeping(3, 3), Keeping(3, 2), []), CancellationToken.None)).Inputs!.ToImmutableDictionary();

        var outputs = (await UpdateAsync(Keeping(3, 3), checkedInputs, preview: true)).Outputs!;

        Assert.Contains("cache-6, cache-7, cache-8 leave, cache-2 moves from shard 0 to 2, cache-5 moves from shard 1 "
            + "to 2; unknown until deployed", _engine.Lines[0].Message);
        Assert.Equal(6, TopologyBags.SafePods(outputs).Length);
        Assert.Equal("002112", Shards(outputs));
    }

    [Fact]
    public async Task Check_AllMembersWouldBeOthers_Refused() =>
        Assert.Equal(["RI3541"], await CheckAsync(Inputs(3, 1), Single(3, 2)));

    [Fact]
    public async Task Update_NobodyCanBeReached_PreviewSaysUnknownAndNamesWhoMayStay()
    {
        var outputs = (await UpdateAsync(Inputs(4, 1), Inputs(3, 1), preview: true)).Outputs!;

        Assert.Contains("cache-3-0, cache-3-1 leave; unknown until deployed", _engine.Lines[0].Message);
        Assert.Single(_engine.Unchecked);
        Assert.Equal(6, TopologyBags.SafePods(outputs).Length);
    }

    [Fact]
    public async Task Update_NobodyLeaves_SaysNothing()
    {
        var outputs = (await UpdateAsync(Inputs(3, 1), Inputs(4, 1), preview: false)).Outputs!;

        Assert.Empty(_engine.Lines);
        Assert.Equal(8, TopologyBags.SafePods(outputs).Length);
    }

    [Fact]
    public async Task Create_FirstUp_SaysNothing()
    {
        var created = await _provider.Create(
            new CreateRequest(s_urn, Inputs(3, 1), TimeSpan.Zero, preview: false), CancellationToken.None);

        Assert.Equal("prod/cache", created.Id);
        Assert.Empty(_engine.Lines);
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(int shards, int replicas) =>
        TopologyBags.Create(TopologyBags.Cluster(shards, replicas));

    private static ImmutableDictionary<string, PropertyValue> Single(int shards, int members, bool keepsShards = false)
    {
        var pods = Enumerable.Range(0, shards * members)
            .Select(pod => new Member($"cache-{pod}", pod / members, pod % members, $"cache-{pod}.cache-nodes", 6379));
        return TopologyBags.Create(new ClusterSpec("cache", [.. pods]) { KeepsShards = keepsShards });
    }

    private static ImmutableDictionary<string, PropertyValue> Keeping(int shards, int members) =>
        Single(shards, members, keepsShards: true);

    private static string Shards(IDictionary<string, PropertyValue> bag) =>
        string.Concat(bag.ToImmutableDictionary().Require<ClusterSpec>("spec").Members.Select(member => member.Shard));

    private async Task<List<string>> CheckAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs)
    {
        var response = await _provider.Check(new CheckRequest(s_urn, old, inputs, []), CancellationToken.None);
        var failures = response.Failures ?? [];

        // The engine would print the whole spec before the refusal.
        Assert.All(failures, failure => Assert.Equal("", failure.Property));
        return [.. failures.Select(failure => failure.Reason.Split(' ')[0]).Order(StringComparer.Ordinal)];
    }

    private Task<UpdateResponse> UpdateAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs,
        bool preview) => _provider.Update(
            new UpdateRequest(s_urn, "prod/cache", old, inputs, TimeSpan.Zero, [], preview, old),
            CancellationToken.None);
}
