using RedisInfra.Agent.Memory.Planning;
using RedisInfra.Contract.Memory;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Memory.Planning;

/// <summary>A master whose writers are faster than its replica. A buffer of 50 MiB disconnects the replica.</summary>
public sealed class ReplicaLagTests
{
    private const long Mi = 1 << 20;
    private const int LimitMi = 50;

    private readonly GuardPlanner _planner = new(new GuardLimits(512 * Mi, 333 * Mi));
    private GuardState _state = new();
    private TimeSpan _now;
    private int _fullSyncs;

    [Fact]
    public void Writers_AfterLagHasCausedAFullSync_WaitWheneverTheReplicaLagsAgain()
    {
        Assert.Null(Observe(bufferMi: 40));
        _fullSyncs++;
        Assert.Null(Observe(bufferMi: 0, isSyncing: true));
        Assert.Null(Observe(bufferMi: 0));

        Assert.NotNull(Observe(bufferMi: 40));
        Assert.Null(Observe(bufferMi: 40, lagSeconds: 20));
        _now += TimeSpan.FromMinutes(6);
        Assert.Null(Observe(bufferMi: 40));
    }

    [Fact]
    public void Writers_DuringSyncsThatRepeatForAnotherReason_AreNotSlowed()
    {
        Observe(bufferMi: 40);

        for (_fullSyncs = 1; _fullSyncs < 5; _fullSyncs++)
            Assert.Null(Observe(bufferMi: 0, isSyncing: true));
    }

    [Theory]
    [InlineData(1, 10)]
    [InlineData(4, 30)]
    [InlineData(20, 60)]
    public void FullSync_UnderManyWriters_EndsAfterAFewAttempts(int turnMi, int syncSeconds)
    {
        while (!TrySync(turnMi, TimeSpan.FromSeconds(syncSeconds)))
            Assert.InRange(_fullSyncs, 1, 4);
    }

    /// <returns>Whether the sync has ended before the turns of the writers have filled the buffer.</returns>
    private bool TrySync(int turnMi, TimeSpan duration)
    {
        _fullSyncs++;
        var endsAt = _now + duration;
        for (var bufferMi = 0; bufferMi <= LimitMi; bufferMi += turnMi)
        {
            _now += Observe(bufferMi, isSyncing: true)?.Wait ?? GuardPlanner.BusyInterval;
            if (_now >= endsAt)
                return true;
        }

        return false;
    }

    private GuardPlan.Slowdown? Observe(int bufferMi, bool isSyncing = false, int lagSeconds = 0)
    {
        var info = InfoText.Parse($"""
            role:master
            sync_full:{_fullSyncs}
            connected_slaves:1
            slave0:port=6379,state=online,offset={(isSyncing ? 0 : 5)},lag={lagSeconds}
            mem_clients_slaves:{bufferMi * Mi}
            mem_total_replication_buffers:{bufferMi * Mi}
            """);
        var settings = new Dictionary<string, string> { ["client-output-buffer-limit"] = $"slave {LimitMi * Mi} 0 0" };
        var plan = _planner.Next(_state, new(350 * Mi, info, settings) { Now = _now });
        _state = plan.State;
        return plan.Slows;
    }
}
