using Redis.Tests.Harness;

namespace Redis.Tests.Sentinel;

/// <summary>A replica of a Sentinel set is only ready while it hears its master.</summary>
public sealed class StaleReplicaTests : SetTest
{
    private const int Continue = 18;
    private const int Stop = 19;

    [Fact]
    public async Task Master_IsFrozenForLessThanDownAfter_ReplicasAreUnreadyButServe_AndItStaysTheMaster()
    {
        Set.DownAfter = TimeSpan.FromSeconds(60);
        var master = await FillAsync();

        Assert.Equal(0, Signals.Kill(-master.Server!.Id, Stop));
        foreach (var replica in Set.Members.Where(member => member != master))
        {
            await replica.UntilReadyAsync(false, Set.Deadline);
            Assert.Contains("master_link_status:up", await Set.AskAsync(replica, "INFO", "replication"));
            Assert.Equal("1", await Set.AskAsync(replica, "GET", "key:1"));
        }

        Assert.Equal(0, Signals.Kill(-master.Server.Id, Continue));
        Assert.Equal(master, await Set.FormedAsync());
    }
}
