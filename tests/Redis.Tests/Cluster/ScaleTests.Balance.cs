using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Cluster;

/// <summary>The balance by bytes, and plans that travel as a file.</summary>
public sealed partial class ScaleTests
{
    private static readonly Urn s_topology = new($"urn:pulumi:dev::redis::redisinfra:index:{Topology}");

    private string PlanPath => Path.Combine(_plans, "plan.json");

    [Theory]
    [InlineData(3, 4)]
    [InlineData(4, 3)]
    public async Task SavedPlan_OtherDataAndAnInterruption_TheShownSlotsMove(int before, int after)
    {
        var old = Inputs(before, 0, SlotBalance.Bytes);
        var declared = Inputs(after, 0, SlotBalance.Bytes);
        await UpAsync(null, old);
        await FillAsync();
        await AddLargeKeysAsync(inShard: 0);
        _provider = Provider(CancellationToken.None, new PlanFile(SaveTo: PlanPath));
        var (_, preview) = await PreviewAsync(old, declared);
        await AddLargeKeysAsync(inShard: 1);

        _provider = Provider(_engineGone.Token, new PlanFile(Followed: PlanPath));
        _engine.OnProgress = line =>
        {
            if (line.StartsWith("moved ", StringComparison.Ordinal))
                _engineGone.Cancel();
        };
        await Assert.ThrowsAnyAsync<Exception>(() => UpAsync(old, declared));
        _provider = Provider(CancellationToken.None, new PlanFile(Followed: PlanPath));
        await PreviewAsync(old, declared);
        await UpAsync(old, declared);

        Assert.Contains("fill before -> after", preview);
        var shown = SavedPlan.Read(PlanPath, File.ReadAllText).Plans.Single(plan => plan.Key.Contains("topology"));
        Assert.Equal(SlotTarget.Parse(shown.Value).After, await SlotsAsync(after));
    }

    [Fact]
    public async Task SavedPlan_StaleOrForAnotherChange_IsRefused()
    {
        await UpAsync(null, Inputs(3, 0));
        await AddLargeKeysAsync(inShard: 0);
        _provider = Provider(CancellationToken.None, new PlanFile(SaveTo: PlanPath));
        await PreviewAsync(Inputs(3, 0), Inputs(4, 0));
        _provider = Provider(CancellationToken.None, new PlanFile(Followed: PlanPath));
        var other = await Assert.ThrowsAnyAsync<Exception>(
            () => PreviewAsync(Inputs(3, 0), Inputs(4, 0, SlotBalance.Bytes)));
        await using var nodes = _servers.Connect();
        var weighted = DesiredCluster.Create("cache", _servers.Members.Where(it => it is { Shard: < 3, Index: 0 }))
            .WithWeights([100, 100, 101]);
        await new RedisInfra.Admin.Cluster.Migration.Rebalancer(nodes, new(weighted)).RunAsync(_deadline.Token);

        var inPreview = await Assert.ThrowsAnyAsync<Exception>(() => PreviewAsync(Inputs(3, 0), Inputs(4, 0)));
        var inUpdate = await Assert.ThrowsAnyAsync<Exception>(() => UpAsync(Inputs(3, 0), Inputs(4, 0)));

        Assert.All([other, inPreview, inUpdate], refused => Assert.Contains("RI3311", refused.Message));
        Assert.Equal(SlotRange.SlotCount, (await SlotsAsync(3)).Sum(slots => slots.Count));
    }

    [Fact]
    public async Task ByBytes_AnUnevenFill_IsNoDriftIsCorrectedOnceAndCanBeRolledBack()
    {
        var bySlots = Inputs(3, 0);
        var byBytes = Inputs(3, 0, SlotBalance.Bytes);
        await UpAsync(null, byBytes);
        await AddLargeKeysAsync(inShard: 0, count: 300, bytes: 20_000);

        Assert.False(await IsUpdatedAsync(bySlots));
        Assert.False(await IsDriftAsync(byBytes));
        Assert.True(await IsUpdatedAsync(byBytes));
        var forced = ForcedUpdate.Request(byBytes, byBytes);
        await PreviewAsync(byBytes, forced);
        await UpAsync(byBytes, forced);

        Assert.InRange((await SlotsAsync(3))[0].Count, 1, 5400);
        Assert.False(await IsUpdatedAsync(byBytes));
        Assert.False(await IsDriftAsync(byBytes));
        Assert.DoesNotContain(_engine.Kept, line => line.Contains("drift") || line.Contains("RI3031"));
        await UpAsync(byBytes, bySlots);
        await AssertEvenAsync(3, members: 3);
    }

    private async Task<bool> IsUpdatedAsync(ImmutableDictionary<string, PropertyValue> inputs)
    {
        var check = await _provider.Check(new CheckRequest(s_topology, inputs, inputs, []), _deadline.Token);
        return check.Inputs!.ContainsKey(ForcedUpdate.Name);
    }

    /// <summary>A refresh compares the state with itself, without a check.</summary>
    private async Task<bool> IsDriftAsync(ImmutableDictionary<string, PropertyValue> inputs)
    {
        var diff = await _provider.Diff(
            new DiffRequest(s_topology, "cache", inputs, inputs, [], inputs), _deadline.Token);
        return diff.Changes is true;
    }

    private async Task<SlotSet[]> SlotsAsync(int shards)
    {
        await using var nodes = _servers.Connect();
        var masters = _servers.Members.Where(member => member.Shard < shards && member.Index == 0);
        return [.. (await nodes.ObserveAsync(masters, _deadline.Token)).Live.Select(view => view.Self.Slots)];
    }

    private async Task AddLargeKeysAsync(int inShard, int count = 6, int bytes = 500_000)
    {
        await using var nodes = _servers.Connect();
        var slots = (await SlotsAsync(3))[inShard];
        var keys = Enumerable.Range(0, 100_000).Select(number => $"large:{number}")
            .Where(key => slots.Contains(KeySlot.Compute(key))).Take(count);
        await nodes.ExecuteAsync(
            _servers.Members.First(member => member.Shard == inShard),
            [.. keys.Select(key => RespCommand.Create("SET", key, new string('x', bytes)))], _deadline.Token);
    }
}
