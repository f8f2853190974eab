using Moq;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Shared;

public sealed class ProgressPaceTests
{
    /// <summary>A log had four lines a second: 14,000 for an hour.</summary>
    [Fact]
    public void IsDue_AnHourOfFourMessagesASecond_LetsAFewHundredPass()
    {
        var quarters = 1L;
        var time = Mock.Of<TimeProvider>(clock => clock.TimestampFrequency == 4);
        Mock.Get(time).Setup(clock => clock.GetTimestamp()).Returns(() => quarters);
        var pace = new ProgressPace(time);
        var output = 0;
        for (; quarters <= 4 * 3600; quarters++)
            output += pace.IsDue() ? 1 : 0;

        Assert.InRange(output, 100, 300);
    }
}
