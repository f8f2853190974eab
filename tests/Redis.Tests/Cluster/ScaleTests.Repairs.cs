using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Cluster;

/// <summary>What an update repairs, and the remedies of its refusals.</summary>
public sealed partial class ScaleTests
{
    [Fact]
    public async Task Update_AMasterHasForgottenAnother_TheyMeetAgain()
    {
        var inputs = Inputs(3, 1);
        await UpAsync(null, inputs);
        var forgotten = await ViewAsync("cache-1-0");
        await SendAsync("cache-0-0", "CLUSTER", "FORGET", forgotten.Self.Id.Value);

        Assert.True(await IsDriftAsync(inputs));
        await UpAsync(inputs, inputs);

        Assert.True((await ViewAsync("cache-0-0")).Knows(forgotten.Self.Id));
        Assert.False(await IsDriftAsync(inputs));
    }

    [Fact]
    public async Task In_ALeavingMasterHasAnOpenSlot_IsRefusedUntilThePreviousDeclarationHasRun()
    {
        var before = Inputs(3, 1);
        await UpAsync(null, before);
        await FailOverAsync("cache-1-1");
        var source = await ViewAsync("cache-0-0");
        await SendAsync("cache-1-1", "CLUSTER", "SETSLOT", "0", "IMPORTING", source.Self.Id.Value);

        var refused = await Assert.ThrowsAnyAsync<Exception>(() => UpAsync(before, Inputs(3, 0)));
        await UpAsync(before, before);
        await UpAsync(before, Inputs(3, 0));

        Assert.Matches("RI5159 .* Declare the previous numbers of shards and replicas", refused.Message);
        await AssertEvenAsync(3, members: 3);
    }

    [Fact]
    public async Task NumberedMembers_RolledBackAfterAReplicaHasChangedItsShard_EachMasterHasAReplicaAgain()
    {
        var state = await UpNumberedAsync(null, 3, 2);
        await FillAsync();
        _engine.OnProgress = line =>
        {
            if (line.Contains(" follows ", StringComparison.Ordinal))
                _engineGone.Cancel();
        };
        await Assert.ThrowsAnyAsync<Exception>(() => UpNumberedAsync(state, 3, 1));
        _provider = Provider(CancellationToken.None);

        Assert.True(await IsDriftAsync(state));
        var (_, preview) = await PreviewAsync(state, state);
        await UpNumberedAsync(state, 3, 2);

        Assert.Contains("cache-1 returns to its shard as a replica of cache-0", preview);
        await AssertReplicasAsync(3, members: 2);
    }

    private async Task<NodeView.Live> ViewAsync(string name)
    {
        await using var nodes = _servers.Connect();
        return Assert.IsType<NodeView.Live>(await nodes.ObserveAsync(Named(name), _deadline.Token));
    }

    private async Task SendAsync(string name, params string[] words)
    {
        await using var nodes = _servers.Connect();
        await nodes.ExecuteAsync(Named(name), [RespCommand.Create(words)], _deadline.Token);
    }
}
