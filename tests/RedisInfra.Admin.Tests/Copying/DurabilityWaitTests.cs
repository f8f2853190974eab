using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Copying;

/// <summary>Keys only count as safe when all declared replicas have them, and no wait lasts for ever.</summary>
public sealed class DurabilityWaitTests
{
    private const string Master = "role:master\nrun_id:a\nmaster_repl_offset:100\n";
    private const string CaughtUp = "slave0:port=1,state=online,offset=100\n";

    private readonly List<string> _reported = [];

    [Theory]
    [InlineData(0, "")]
    [InlineData(1, CaughtUp)]
    public Task UntilAsync_AllReplicasHaveTheKeys_Returns(int declared, string replicas) =>
        WaitAsync(declared, Master + replicas);

    [Theory]
    [InlineData(1, "", "0 of 1 replica (0 connected)")]
    [InlineData(2, CaughtUp, "1 of 2 replicas (1 connected)")]
    [InlineData(1, "slave0:port=65536,state=online,offset=100", "0 of 1 replica (0 connected)")]
    [InlineData(0, "slave0:port=1,state=online,offset=99", "0 of 1 replica (1 connected)")]
    [InlineData(1, "master_repl_offset:0\nslave0:port=1,state=online,offset=0", "0 of 1 replica (1 connected)")]
    public async Task UntilAsync_AReplicaLacksTheKeys_ReportsItAndFails(int declared, string replicas, string expected)
    {
        var failure = await Assert.ThrowsAsync<IOException>(() => WaitAsync(declared, Master + replicas));

        Assert.EndsWith(expected, failure.Message);
        Assert.Equal([$"waiting for the replicas of cache-0: the keys are on {expected}"], _reported);
    }

    [Theory]
    [InlineData("run_id:b")]
    [InlineData("role:slave")]
    public async Task UntilAsync_TheMasterChanges_Fails(string change)
    {
        var failure = await Assert.ThrowsAsync<IOException>(() => WaitAsync(1, Master, Master + CaughtUp + change));

        Assert.Contains("restarted", failure.Message);
    }

    [Fact]
    public async Task UntilAsync_TheDiskHangs_Fails()
    {
        var failure = await Assert.ThrowsAsync<IOException>(
            () => WaitAsync(0, Master + "aof_enabled:1\naof_pending_bio_fsync:1"));

        Assert.Contains("disk is still busy", failure.Message);
    }

    /// <param name="declared">The declared replicas.</param>
    /// <param name="first">The server's INFO.</param>
    /// <param name="later">Its INFO after the first look at its replicas, if that is another one.</param>
    private Task WaitAsync(int declared, string first, string? later = null)
    {
        var time = new LeapingTime();
        var server = new KeyServer("cache-0", (commands, _) =>
        {
            var info = time.HasLeapt ? later ?? first : first;
            var noSnapshots = RespValue.Create([RespValue.Bulk("save"), RespValue.Bulk("")]);
            return Task.FromResult<RespValue[]>([commands[0].Name == "INFO" ? RespValue.Bulk(info) : noSnapshots]);
        });
        return new DurabilityWait(server, declared, time, why => new IOException(why)) { Report = _reported.Add }
            .UntilAsync(default);
    }

    /// <summary>A clock on which each delay ends at once, and counts as a minute.</summary>
    private sealed class LeapingTime : TimeProvider
    {
        private long _minutes;

        public bool HasLeapt => GetTimestamp() > 0;

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Interlocked.Read(ref _minutes) * 60;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Increment(ref _minutes);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
