using RedisInfra.Agent.Twemproxy.Planning;

namespace RedisInfra.Agent.Tests.Twemproxy.Planning;

public sealed class KillHistoryTests
{
    private static readonly DateTimeOffset s_start = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(9, 0, 2, "was killed for lack of memory")]
    [InlineData(9, 0, 1, "was killed by signal 9")]
    [InlineData(11, 0, 2, "was killed by signal 11")]
    [InlineData(0, 3, 1, "has ended with exit code 3")]
    public void Add_AfterAKillForMemory_NamesTheNewCause(int signal, int exitCode, long oomKills, string cause)
    {
        var history = KillHistory.Empty.Add(new(9, 0, OomKills: 1), isContainerUp: true, s_start);

        Assert.Equal(cause, history.Add(new(signal, exitCode, oomKills), isContainerUp: true, s_start).Last);
    }

    [Fact]
    public void Recent_AfterTheWindow_LeavesOutOldKills_ButTheTotalStays()
    {
        var history = KillHistory.Empty
            .Add(end: null, isContainerUp: true, s_start)
            .Add(end: null, isContainerUp: false, s_start.AddMinutes(30));

        Assert.Single(history.Recent(s_start.AddMinutes(61)));
        Assert.Equal(2, history.Total);
        Assert.Equal("has ended with its container", history.Last);
    }
}
