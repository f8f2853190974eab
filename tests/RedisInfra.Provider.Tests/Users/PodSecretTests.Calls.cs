namespace RedisInfra.Provider.Tests.Users;

public sealed partial class PodSecretTests
{
    [Fact]
    public async Task Diff_100Shards_AsksManyPodsAtOnce()
    {
        await CreateAsync("1");
        Run(Enumerable.Range(0, 200).Select(number => $"cache-{number}"));
        var provider = Unhurried();

        var calls = await CallMeter.OfAsync(
            () => provider.Diff(new(s_urn, "id", Inputs("1"), Inputs("1"), [], Inputs("1")), default));

        Assert.Equal((1, 32), (calls.Lists, calls.MostAtOnce));
        Assert.InRange(calls.Depth, 1, 12);
    }

    [Fact]
    public async Task Update_100ShardsThatAreAskedAgain_ListsThePodsOnceForAll()
    {
        await CreateAsync("1");
        Run(Enumerable.Range(0, 200).Select(number => $"cache-{number}"));
        var asked = new HashSet<string>();
        _pods.Agent = (pod, call) => asked.Add(pod) ? throw new IOException("not yet") : Answer(pod, call);
        var provider = Unhurried();

        var calls = await CallMeter.OfAsync(() => provider.Update(
            new(s_urn, "id", Inputs("1"), Inputs("2"), TimeSpan.Zero, [], false, Inputs("1")), default));

        Assert.Equal(200 * s_steps.Length, _asked.Count);
        Assert.InRange(calls.Lists, 1, 8);
    }

    private RedisInfraProvider Unhurried() =>
        new FakeObjects { Pods = _pods, Others = { ["prod"] = _cluster } }.Provider(_engine);
}
