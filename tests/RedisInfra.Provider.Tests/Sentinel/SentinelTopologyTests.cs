using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;

namespace RedisInfra.Provider.Tests.Sentinel;

/// <summary>The Drain and the Topology of a set as an engine meets them, without any server.</summary>
public sealed class SentinelTopologyTests
{
    private static readonly Urn s_topology = TopologyBags.Topology;
    private static readonly Urn s_drain = TopologyBags.Drain;
    private readonly FakeEngine _engine = new();
    private readonly RedisInfraProvider _provider;

    public SentinelTopologyTests() => _provider = new FakeKubernetes().Provider(_engine);

    [Fact]
    public async Task Check_Good_SaysNothing()
    {
        Assert.Empty(await CheckAsync(Set()));
        Assert.Empty(await CheckAsync(Set().SetItem("domain", PropertyValue.Computed)));
    }

    [Fact]
    public async Task Diff_AnotherNamespace_Replaces_AllElseUpdates()
    {
        Assert.Equal(["kubernetes"], await ReplacesAsync(Set().SetItem("kubernetes", Bags.Kubernetes("test"))));
        Assert.Empty(await ReplacesAsync(Set(members: 5, sentinels: 5, quorum: 3)));
    }

    [Fact]
    public async Task Drain_CreatedOrGrown_TellsHowManyThereMayBe()
    {
        var created = await _provider.Create(
            new CreateRequest(s_drain, Set(), TimeSpan.Zero, preview: false), CancellationToken.None);
        var grown = await _provider.Update(new UpdateRequest(s_drain, "prod/cache", Set(),
            Set(members: 5, sentinels: 5, quorum: 3), TimeSpan.Zero, [], preview: false, Set()),
            CancellationToken.None);

        Assert.Equal("prod/cache", created.Id);
        Assert.Equal((3, 3), Counts(created.Outputs!));
        Assert.Equal((5, 5), Counts(grown.Outputs!));
        Assert.True(created.Outputs!["password"].IsSecret);
        Assert.Empty(_engine.Lines);
    }

    [Fact]
    public async Task Preview_NothingIsThere_SaysWhatWillBe()
    {
        var created = await _provider.Create(
            new CreateRequest(s_topology, Set(), TimeSpan.Zero, preview: true), CancellationToken.None);

        Assert.Equal("unknown until deployed; when all are new, cache-0 is the master of 2 replicas, and 3 Sentinels "
            + "watch it with quorum 2 [effect: data]", Assert.Single(_engine.Lines).Message);
        Assert.True(created.Outputs!["master"].IsComputed);
    }

    [Fact]
    public async Task Preview_Smaller_SaysWhoLeavesBeforeAndAfter()
    {
        var big = Set(members: 4, sentinels: 5, quorum: 3);
        foreach (var urn in (Urn[])[s_drain, s_topology])
        {
            await _provider.Update(new UpdateRequest(
                urn, "prod/cache", big, Set(), TimeSpan.Zero, [], preview: true, big), CancellationToken.None);
        }

        Assert.Equal(
        [
            "cache-3, cache-sentinel-3, cache-sentinel-4 leave; the steps before that are unknown until deployed"
                + " [effect: data]",
            "Sentinel set \"cache\": when cache-3, cache-sentinel-3, cache-sentinel-4 have left, the Sentinels forget "
                + "them; the set is verified at the end [effect: data]",
        ], _engine.Lines.Select(line => line.Message).Except(_engine.Unchecked));
        Assert.Equal(2, _engine.Unchecked.Count());
    }

    private static (int Members, int Sentinels) Counts(IDictionary<string, PropertyValue> outputs)
    {
        var pods = TopologyBags.SafePods(outputs);
        var sentinels = pods.Count(pod => pod.StartsWith("cache-sentinel-", StringComparison.Ordinal));
        return (pods.Length - sentinels, sentinels);
    }

    private static ImmutableDictionary<string, PropertyValue> Set(int members = 3, int sentinels = 3, int quorum = 2) =>
        TopologyBags.Create(TopologyBags.Set(members, sentinels, quorum));

    private async Task<List<string>> ReplacesAsync(ImmutableDictionary<string, PropertyValue> desired)
    {
        var response = await _provider.Diff(new DiffRequest(s_topology, "prod/cache", Set(), desired, [], Set()),
            CancellationToken.None);
        Assert.True(response.Changes);
        return [.. response.Replaces ?? []];
    }

    /// <summary>"property code" each.</summary>
    private async Task<List<string>> CheckAsync(ImmutableDictionary<string, PropertyValue> inputs)
    {
        var answers = new List<List<string>>();
        foreach (var urn in (Urn[])[s_drain, s_topology])
        {
            var response = await _provider.Check(new CheckRequest(urn, [], inputs, []), CancellationToken.None);
            answers.Add([.. (response.Failures ?? []).Select(found => $"{found.Property} {found.Reason[..6]}")
                .Order(StringComparer.Ordinal)]);
        }
        Assert.Equal(answers[0], answers[1]);
        return answers[0];
    }
}
