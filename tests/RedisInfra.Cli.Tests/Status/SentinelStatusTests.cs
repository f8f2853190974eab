using RedisInfra.Cli.Common;
using RedisInfra.Cli.Status;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Cli.Tests.Status;

public class SentinelStatusTests
{
    private static readonly DeclaredSet s_record = new(
        "cache", [new("cache-0", "cache-0.n:6379"), new("cache-1", "cache-1.n:6379")],
        [new("cache-sentinel-0", "s0.n:26379")], 2);

    [Fact]
    public void Show_AReplicaIsDown_SaysWhoAndWhat()
    {
        var status = SentinelStatusReader.Describe(s_record, new ObservedSet("cache",
        [
            new ObservedSentinel("s0.n:26379")
            {
                Id = "s0", IsWatching = true, Master = "cache-0.n:6379", MasterFlags = ["master"], Quorum = 2,
                Replicas = [new KnownInstance("cache-1.n:6379", "b", ["slave"])],
            },
        ],
        [
            new ObservedServer("cache-0.n:6379")
            {
                RunId = "a", IsMaster = true, ReplicationId = "h", Offset = 9, Keys = 7,
            },
            new ObservedServer("cache-1.n:6379") { Problem = "no connection" },
        ]));
        var output = new StringWriter();

        SentinelStatusView.Show(Terminal.Plain(output), [status]);

        Assert.False(status.Ok);
        Assert.Equal("cache-0", status.Master);
        Assert.Equal(new SentinelServerRow("cache-1", "", null, null, null, "", "no connection"), status.Servers[1]);
        Assert.Equal("cache-0", status.Sentinels[0].Master);
        Assert.Contains("cache: not ok, master cache-0", output.ToString());
        Assert.Contains("RI3540 server cache-1.n:6379", output.ToString());
    }
}
