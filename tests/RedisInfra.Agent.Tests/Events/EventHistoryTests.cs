using RedisInfra.Contract.Events;

namespace RedisInfra.Agent.Tests.Events;

public sealed class EventHistoryTests
{
    private static readonly DateTimeOffset s_start = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData("wait")]
    [InlineData("slow-writers")]
    [InlineData(EventNames.ServerEnd)]
    public void Add_ManyEventsOfOneKind_KeepsTheOtherKinds(string noise)
    {
        var history = new EventHistory(s_start, [new(s_start, EventNames.Failover, ""), new(s_start, "discard", "")]);

        for (var second = 1; second <= 1_000; second++)
            history = history.Add(new(s_start.AddSeconds(second), noise, ""));

        Assert.Equal(2 + EventHistory.MaxPerKind, history.Events.Count);
        Assert.Equal(EventKind.Failover, history.Events[0].Kind);
        Assert.Null(history.DroppedBefore(EventKind.Failover));
        Assert.Equal(
            s_start.AddSeconds(1_001 - EventHistory.MaxPerKind), history.DroppedBefore(EventNames.KindOf(noise)));
    }

    [Fact]
    public void After_AnOverlappingHistory_HasEachEventOnce()
    {
        var earlier = new EventHistory(s_start, [new(s_start, "fence", "")]);
        var later = earlier.Add(new(s_start.AddHours(1), "unfence", "")) with { BeganAt = s_start.AddHours(1) };

        var merged = later.After(earlier);

        Assert.Equal(later.Events, merged.Events);
        Assert.Equal(s_start, merged.BeganAt);
    }

    [Theory]
    [InlineData("retry", "ACL: ERR Error in modifier '>secret': Syntax error", "ACL: ERR Error in modifier …")]
    [InlineData("retry", "Access to the path '/data' is denied", "Access to the path '/data' is denied")]
    [InlineData("Wait", "no master answers. Delete the volume", "no master answers")]
    public void FromLog_Always_KeepsNeitherArgumentsNorAdvice(string decision, string reason, string kept) =>
        Assert.Equal(kept, PodEvent.FromLog(s_start, decision, reason).Reason);
}
