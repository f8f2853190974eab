using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Info;

public sealed class ReplicaLinkTests
{
    [Theory]
    [InlineData("up", 5, "", true)]
    [InlineData("up", 6, "", false)]
    [InlineData("up", 21, "hz 10\nrepl-ping-replica-period 10\n", true)]
    [InlineData("up", 22, "hz 10\nrepl-ping-replica-period 10\n", false)]
    [InlineData("down", -1, "", false)]
    public void IsCurrent_TwoPingsAreOverdue_IsFalse(string status, int silence, string settings, bool isCurrent)
    {
        var info = InfoText.Parse($"master_link_status:{status}\nmaster_last_io_seconds_ago:{silence}");

        Assert.Equal(isCurrent, ReplicaLink.IsCurrent(info, ReplicaLink.PingSecondsIn(settings)));
    }
}
