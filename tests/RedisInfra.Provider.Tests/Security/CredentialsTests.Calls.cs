using System.Text.Json.Nodes;

namespace RedisInfra.Provider.Tests.Security;

public sealed partial class CredentialsTests
{
    [Fact]
    public async Task Diff_100Shards_AsksManyPodsAtOnce()
    {
        await CreateAsync("1");
        Run(Enumerable.Range(0, 200).Select(number => $"cache-{number}"));
        var provider = Unhurried();

        var calls = await CallMeter.OfAsync(
            _cluster, () => provider.Diff(new(s_urn, "id", Inputs("1"), Inputs("1"), [], Inputs("1")), default));

        Assert.Equal((1, 32), (calls.Lists, calls.MostAtOnce));
        Assert.InRange(calls.Depth, 1, 12);
    }

    [Fact]
    public async Task Update_100ShardsThatAreAskedAgain_ListsThePodsOnceForAll()
    {
        await CreateAsync("1");
        Run(Enumerable.Range(0, 200).Select(number => $"cache-{number}"));
        var asked = new HashSet<string>();
        _cluster.Agent = (pod, call) => asked.Add(pod) ? throw new IOException("not yet") : Answer(pod, call);
        var provider = Unhurried();

        var calls = await CallMeter.OfAsync(_cluster, () => provider.Update(
            new(s_urn, "id", Inputs("1"), Inputs("2"), TimeSpan.Zero, [], false, Inputs("1")), default));

        Assert.Equal(200 * s_steps.Length, _asked.Count);
        Assert.InRange(calls.Lists, 1, 8);
    }

    [Fact]
    public async Task Update_PoolIsRemoved_DoesNotWaitForItsPods()
    {
        await CreateAsync("1");
        Run("cache-0");
        AddPod("removed-0")["spec"]!["volumes"]![0]!["secret"]!["items"] =
            JsonNode.Parse("""[{ "key": "users" }, { "key": "removed-settings" }]""");

        await UpdateAsync("1", "2");

        Assert.Equal(s_steps.Select(step => $"cache-0: {step}"), _asked);
    }

    [Fact]
    public async Task Update_NothingToDo_AsksOnce()
    {
        await CreateAsync("1");
        Run("cache-0");
        Assert.False(await DiffersAsync("1"));

        await UpdateAsync("1", "1");

        Assert.Equal(["cache-0: #1, 1"], _asked);
    }

    [Fact]
    public async Task Update_NothingChangesAndAnAgentIsDown_DoesntDelayTheRollback()
    {
        await CreateAsync("1");
        AddPod("cache-0", isReady: false);
        var calls = 0;
        _cluster.Agent = (_, _) => throw new IOException($"call {++calls} is refused");

        await UpdateAsync("1", "1");

        // It is asked once a second.
        Assert.InRange(calls, 1, 15);
    }

    private RedisInfraProvider Unhurried() => _cluster.Provider(_engine);
}
