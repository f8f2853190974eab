using RedisInfra.Agent.Twemproxy.Planning;

namespace RedisInfra.Agent.Tests.Twemproxy.Planning;

public sealed class ProxyPlannerTests
{
    private const string Ring = "  hash: fnv1a_64\n  distribution: ketama\n  servers:\n   - a.b:6379:1 a\n";

    private static readonly ProxyPool s_pool =
        ProxyPool.Parse($"alpha:\n  listen: 0.0.0.0:22121\n  redis: true\n{Ring}").Single();

    [Theory]
    [InlineData(null, "", null)]
    [InlineData(null, "999 x", $"1 open\n{Ring}")]
    [InlineData("the shards' ring is unreadable: redisinfra status names the shards", "9 x", "9 open\n  redis: false")]
    [InlineData(null, $"1 closed\n{Ring}", $"2 open\n{Ring}")]
    [InlineData("it is closed while keys move", $"2 closed\n{Ring}", $"1 open\n{Ring}")]
    [InlineData("only 0 of 2 shards answer", null, null)]
    public void AllowedBy_AnswersOfShards_TheNewestValidOneCounts(string? closed, string? first, string? second) =>
        Assert.Equal(s_pool with { Closed = closed }, s_pool.AllowedBy([first, second]));

    [Theory]
    [InlineData("a", "a", "b", "a")]
    [InlineData(null, "a", "b", null)]
    [InlineData(null, null, null, "a")]
    public void MasterBy_Sentinels_NeedsAMajority(string? master, string? first, string? second, string? third) =>
        Assert.Equal(master, ProxyPlanner.MasterBy([first, second, third]));

    [Theory]
    [InlineData("new", ProxyStep.Retire)]
    [InlineData("new old", ProxyStep.Serve)]
    public void Next_WithdrawnPassword_EndsItsNutcrackerAtOnce(string accepted, ProxyStep step)
    {
        var old = new Nutcracker(1, "old");
        var state = new ProxyState([s_pool], HasFront: true) { Nutcrackers = [old, new(2, "new")], Haproxy = 9 };
        var wanted = new ProxyConfiguration(state, new(accepted.Split(' '), ["plain", "haproxy"], null), "", 1, []);
        var seen = new ProxyObservation(true, state.Nutcrackers.ToLookup(one => one.Number, one => one.Number), [9]);

        var decision = ProxyPlanner.Next(wanted with { State = state with { Front = wanted.Front } }, seen);

        Assert.Equal(step, decision.Step);
    }

    [Theory]
    [InlineData(false, 9, ProxyStep.StartFront)]
    [InlineData(true, 9, ProxyStep.Refuse)]
    [InlineData(true, 8, ProxyStep.StartFront)]
    public void Next_NewFilesOfHaproxy_AreNotTriedAgain_WhileTheOldOneRuns(bool hasFailed, int runs, ProxyStep step)
    {
        var state = new ProxyState([s_pool], HasFront: true) { Nutcrackers = [new(1, "a")], Haproxy = 9 };
        var wanted = new ProxyConfiguration(state, new(["a"], ["plain", "haproxy"], null), "", 1, []);
        var seen = new ProxyObservation(true, state.Nutcrackers.ToLookup(one => one.Number, one => one.Number), [runs])
        {
            RefusedFront = hasFailed ? wanted.Front : null,
        };

        Assert.Equal(step, ProxyPlanner.Next(wanted, seen).Step);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{\"service\":\"nutcracker\", \"alpha\": {\"client_eof\":0, \"a\": {\"requ")]
    public void Metrics_IncompleteAnswer_OnlySaysThat(string json) =>
        Assert.EndsWith("gauge\nnutcracker_up 0\n", ProxyMetrics.Render(json));
}
