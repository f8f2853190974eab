using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Cluster;

public sealed partial class ScaleTests
{
    /// <summary>Hash tags of two slots that the first of three shards owns.</summary>
    private static readonly string[] s_openTags = ["{b}", "{f}"];

    /// <summary>Two slots are open from shard 0 to shard 1, and at most the first has keys at both ends.</summary>
    [Theory]
    [InlineData("cache-0-0", true)]
    [InlineData("cache-0-0", false)]
    [InlineData("cache-1-0", true)]
    [InlineData("cache-1-1", true)]
    public async Task Out_AMemberDiesWithOpenSlots_TheNextUpFinishesWithoutIt(string victim, bool hasKeyMoved)
    {
        await UpAsync(null, Inputs(3, 1));
        await FillAsync();
        await using var nodes = _servers.Connect();
        var before = await nodes.ObserveAsync(_servers.Desired, _deadline.Token);
        var source = before.ViewOf(Named("cache-0-0"))!;
        var destination = before.ViewOf(Named("cache-1-0"))!;
        string[] tagged = [.. s_openTags.SelectMany(tag => new[] { $"{tag}1", $"{tag}2" })];
        await nodes.ExecuteAsync(
            source.Member, [.. tagged.Select(key => RespCommand.Create("SET", key, "v"))], _deadline.Token);
        foreach (var slot in s_openTags.Select(tag => $"{KeySlot.Compute(tag)}"))
        {
            await SendAsync(nodes, destination.Member, "CLUSTER", "SETSLOT", slot, "IMPORTING", source.Self.Id.Value);
            await SendAsync(nodes, source.Member, "CLUSTER", "SETSLOT", slot, "MIGRATING", destination.Self.Id.Value);
        }
        if (hasKeyMoved)
        {
            var target = destination.Member;
            await SendAsync(nodes, source.Member, "MIGRATE", target.Host, $"{target.Port}", tagged[0], "0", "5000");
        }
        await KillAfterReplicationAsync(nodes, Named(victim));

        await UpAsync(Inputs(3, 1), Inputs(4, 1));

        var after = await nodes.ObserveAsync(_servers.Desired, _deadline.Token);
        var owners = after.Live.Where(view => view.Self.HasSlots).ToList();
        Assert.Equal([4096, 4096, 4096, 4096], owners.Select(view => view.Self.Slots.Count));
        Assert.All(owners, view => Assert.True(view is { IsStateOk: true, Self.HasOpenSlots: false }));
        var keys = Enumerable.Range(0, Keys).Select(number => $"key:{number}").Concat(tagged);
        foreach (var owner in owners)
        {
            var reads = keys.Where(key => owner.Self.Slots.Contains(KeySlot.Compute(key)))
                .Select(key => RespCommand.Create("GET", key));
            var values = await nodes.ExecuteAsync(owner.Member, [.. reads], _deadline.Token);
            Assert.All(values, value => Assert.Equal("v", value.Text));
        }
    }

    private Member Named(string name) => _servers.Members.Single(member => member.Name == name);

    private Task SendAsync(INodes nodes, Member member, params string[] words) =>
        nodes.ExecuteAsync(member, [RespCommand.Create(words)], _deadline.Token);

    /// <summary>Kills a member when its shard's replica has all keys and may be elected.</summary>
    private async Task KillAfterReplicationAsync(INodes nodes, Member victim)
    {
        var master = Named($"cache-{victim.Shard}-0");
        var replica = Named($"cache-{victim.Shard}-1");
        await SendAsync(nodes, replica, "CONFIG", "SET", "cluster-replica-no-failover", "no");
        while (!IsReplicated(await nodes.ObserveAsync(_servers.Desired, _deadline.Token)))
            await Task.Delay(50, _deadline.Token);
        _servers.Of(victim).Kill();

        bool IsReplicated(ObservedCluster observed) =>
            observed.ViewOf(master)!.KeyCount == observed.ViewOf(replica)!.KeyCount;
    }
}
