using RedisInfra.Agent.Memory.Planning;
using RedisInfra.Contract.Memory;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Memory.Planning;

public sealed class GuardPlannerTests
{
    private const long Mi = 1 << 20;
    private const int Child = 7;
    private const string Saving = "redis-rdb-bgsave *:6379";
    private const string Rewriting = "valkey-aof-rewrite *:6379";
    private const string Fragmented = "allocator_frag_bytes:90000000";

    /// <summary>A replica that loads its snapshot, and 40 of the 49 MiB that would disconnect it.</summary>
    private const string Syncing = "connected_slaves:1\nslave0:port=6379,state=online,offset=0,lag=0\n"
        + "mem_clients_slaves:25000000\nmem_total_replication_buffers:42000000\nrepl_backlog_size:16777216";

    private static readonly GuardLimits s_limits = new(512 * Mi, 333 * Mi);
    private static readonly GuardPlanner s_planner = new(s_limits);

    [Theory]
    [InlineData(512, 333, 435)]
    [InlineData(4096, 3072, 3584)]
    [InlineData(512, 460, 486)]
    [InlineData(256, 333, 243)]
    public void Threshold_Always_LeavesRoomAboveMaxMemory(long limit, long maxMemory, long threshold) =>
        Assert.Equal(threshold, new GuardLimits(limit * Mi, maxMemory * Mi).Threshold / Mi);

    [Fact]
    public void Limits_InAConfiguration_AreOnlyFoundWithTheirLine()
    {
        var declared = new DeclaredMemory(512 * Mi, GuardMode.WithoutPauses, 180 * Mi);

        Assert.Null(DeclaredMemory.In("maxmemory 5\n"));
        Assert.Equal(declared, DeclaredMemory.In($"maxmemory 5\n{declared.ConfigLine}\n"));
    }

    [Theory]
    [InlineData(100, 70, null, 70)]
    [InlineData(100, 40, null, 40)]
    [InlineData(100, 80, 70, 80)]
    [InlineData(100, 60, 70, 70)]
    [InlineData(100, null, 70, 70)]
    [InlineData(100, null, 40, 55)]
    [InlineData(200, 140, 70, 70)]
    [InlineData(200, 140, null, 55)]
    public void Share_OfARunningPod_OnlyGrows_AndOnlyForItsOwnLimit(int limit, int? mounted, int? current, int chosen)
    {
        var config = $"maxmemory 55\n{new DeclaredMemory(100, GuardMode.On, 35).ConfigLine}\n";
        var settings = mounted is null ? "" : new MemoryShare(limit, $"maxmemory {mounted}\n").SettingsLine;

        var lines = MemoryShare.Choose(config, settings, current is null ? null : $"maxmemory {current}");

        Assert.Equal(chosen, MemoryShare.MaxMemoryOf(config, lines));
    }

    [Fact]
    public void Writers_BehindTwemproxy_AreNeverSlowed_ButASaveIsGivenUp()
    {
        var plan = s_planner.Next(new(), Observe(500, "") with { Child = Child, MaxWait = TimeSpan.Zero });

        Assert.Equal((null, Child), (plan.Slows, plan.StopsChild));
    }

    [Theory]
    [InlineData(430, true, "", false)]
    [InlineData(440, true, "", true)]
    [InlineData(440, false, Fragmented, true)]
    [InlineData(440, false, "mem_aof_buffer:90000000", true)]
    [InlineData(500, false, "", false)]
    [InlineData(470, true, "cluster_slot_migration_active_tasks:1", false)]
    [InlineData(350, false, Syncing, true)]
    public void Writers_AreOnlySlowed_IfWaitingHelpsAndIsSafe(long used, bool hasChild, string info, bool isSlowed)
    {
        var plan = s_planner.Next(new(), Observe(used, info) with { Child = hasChild ? Child : null });

        Assert.Equal(isSlowed, plan.Slows is not null);
    }

    [Theory]
    [InlineData("offset=0,lag=9", true)]
    [InlineData("offset=5,lag=0", false)]
    public void Writers_WaitForAReplicaThatLoads_ButNotForOneThatLags(string fields, bool isSlowed)
    {
        var plan = s_planner.Next(new(), Observe(350, Syncing.Replace("offset=0,lag=0", fields)));

        Assert.Equal(isSlowed, plan.Slows is not null);
    }

    [Fact]
    public void Loading_RightAfterAReplicaHasDroppedItsOldData_IsNotSuspended()
    {
        var serving = s_planner.Next(new(), Observe(400));

        Assert.False(s_planner.Next(serving.State, Observe(400, "loading:1\nused_memory:1000")).SuspendsLoading);
    }

    [Fact]
    public void Writers_AfterAFullSync_WaitUntilTheReplicaHasCaughtUp()
    {
        var during = s_planner.Next(new(), Observe(350, Syncing));

        Assert.NotNull(s_planner.Next(during.State, Observe(350, Syncing.Replace("offset=0", "offset=5"))).Slows);
    }

    [Theory]
    [InlineData("valkey_version:9.1.0", Child, false)]
    [InlineData("valkey_version:9.1.0", null, true)]
    [InlineData("valkey_version:8.1.4", Child, true)]
    [InlineData("redis_version:9.0.0", Child, true)]
    public void Server_WhosePauseHangsPipelines_IsNotPausedForASave(string version, int? child, bool isSlowed)
    {
        var plan = s_planner.Next(new(), Observe(450, $"{version}\n{Fragmented}") with { Child = child });

        Assert.Equal(isSlowed, plan.Slows is not null);
    }

    [Fact]
    public void Wait_AfterAnyNumberOfAttempts_StaysBelowASecond()
    {
        var plan = new GuardPlan(new());
        for (var attempt = 0; attempt < 20; attempt++)
            plan = s_planner.Next(plan.State, Observe(500, Syncing) with { Child = Child + attempt });

        Assert.InRange(plan.Slows!.Wait, TimeSpan.Zero, TimeSpan.FromSeconds(1));
    }

    [Fact]
    public void Wait_ThatAReplicaAsksFor_NeverCausesAFailover()
    {
        var server = Observe(100) with { RequestedWait = TimeSpan.FromSeconds(9), MaxWait = TimeSpan.FromSeconds(2) };

        Assert.Equal(server.MaxWait, s_planner.Next(new(), server).Slows?.Wait);
    }

    [Theory]
    [InlineData(Saving, ChildWork.Snapshot)]
    [InlineData(Rewriting, ChildWork.Rewrite)]
    [InlineData("redis-rdb-to-slaves *:6379", null)]
    public void Child_AtTheLimit_IsStoppedOnce_AndOnlyASaveIsRepeated(string title, ChildWork? repeated)
    {
        var server = Observe(490) with { Child = Child, ChildTitle = title };

        var first = s_planner.Next(new(), server);
        var dying = s_planner.Next(first.State, server);
        var later = s_planner.Next(dying.State, Observe(340) with { Now = TimeSpan.FromSeconds(3) });

        Assert.Equal((Child, null), (first.StopsChild, dying.StopsChild));
        Assert.Equal(repeated, later.Repeats);
    }

    [Fact]
    public void Rewrite_ThatWasGivenUp_StaysDueAfterAnotherSave()
    {
        var plan = s_planner.Next(new(), Observe(490) with { Child = Child, ChildTitle = Rewriting });
        plan = s_planner.Next(plan.State, Observe(340) with { Child = Child + 1, ChildTitle = Saving });
        plan = s_planner.Next(plan.State, Observe(340) with { Now = TimeSpan.FromSeconds(9) });

        Assert.Equal(ChildWork.Rewrite, plan.Repeats);
    }

    [Fact]
    public void Snapshot_ThatWasGivenUpBesideARewrite_KeepsItsAttemptsAfterThatRewrite()
    {
        var plan = s_planner.Next(new(), Observe(490) with { Child = Child, ChildTitle = Rewriting });
        plan = s_planner.Next(plan.State, Observe(490) with { Child = Child + 1, ChildTitle = Saving });
        plan = s_planner.Next(plan.State, Observe(340) with { Child = Child + 2, ChildTitle = Rewriting });
        plan = s_planner.Next(plan.State, Observe(340) with { Now = TimeSpan.FromSeconds(9) });

        Assert.Equal((ChildWork.Snapshot, 2), (plan.Repeats, plan.State.GivenUp?.Attempts));
    }

    [Fact]
    public void RepeatedSave_ThatEndsBeforeItsTitleIsSeen_IsNotRepeatedAgain()
    {
        var later = Observe(340) with { Now = TimeSpan.FromSeconds(9) };
        var plan = s_planner.Next(new(), Observe(490) with { Child = Child, ChildTitle = Rewriting });
        plan = s_planner.Next(plan.State, later);
        plan = s_planner.Next(plan.State, later with { Child = Child + 1 });

        Assert.False(s_planner.Next(plan.State, later).IsBusy);
    }

    [Fact]
    public void Fragmentation_ThatTheServerCannotRemove_IsReported_AndOnlySlowsWritersAtTheLimit()
    {
        var high = s_planner.Next(new(), Observe(450, Fragmented) with { CanDefragment = false });
        var highest = s_planner.Next(new(), Observe(490, Fragmented) with { CanDefragment = false });

        Assert.True(high is { LacksDefragmentation: true, Defragments: false, Slows: null });
        Assert.NotNull(highest.Slows);
    }

    [Fact]
    public void Loading_WithWastedMemory_IsSuspendedAgainOnlyAfterMoreGrowth()
    {
        var server = Observe(420, $"loading:1\nused_memory:{333 * Mi}");

        var first = s_planner.Next(new(), server);

        Assert.True(first.SuspendsLoading);
        Assert.False(s_planner.Next(first.State, server).SuspendsLoading);
        Assert.True(s_planner.Next(first.State, server with { Used = 440 * Mi }).SuspendsLoading);
    }

    /// <summary>
    /// A save of random length, and writers that copy a random amount of pages in each of their turns. At one turn in
    /// a second, these pages fit.
    /// </summary>
    [Fact]
    public void Save_UnderWritersThatWaitForReplies_EndsBelowTheLimit()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var saveTime = TimeSpan.FromSeconds(random.Next(5, 100));
            var turnMi = random.Next(1, 100 / (int)saveTime.TotalSeconds);

            Assert.True(SimulateSave(saveTime, turnMi), $"a save of {saveTime} with {turnMi} MiB in each turn");
        }
    }

    /// <returns>
    /// Whether the save has ended within an hour. Unless it is slowed, the writer has a turn in each step.
    /// </returns>
    private static bool SimulateSave(TimeSpan saveTime, long turnMi)
    {
        const long DataMi = 345;
        var state = new GuardState();
        int? child = Child;
        var copiedMi = 0L;
        var startedAt = TimeSpan.Zero;
        var turnAt = TimeSpan.Zero;
        var info = Observe(0) with { ChildTitle = Saving };
        for (var now = TimeSpan.Zero; now < TimeSpan.FromHours(1); now += GuardPlanner.BusyInterval)
        {
            if (child is not null && now - startedAt > saveTime)
                return s_planner.Next(state, Observe(DataMi) with { Now = now }).State.GivenUp is null;

            Assert.InRange(DataMi + copiedMi, 0, s_limits.Limit / Mi);
            var plan = s_planner.Next(state, info with { Used = (DataMi + copiedMi) * Mi, Child = child, Now = now });
            state = plan.State;
            if (plan.StopsChild is not null)
                (child, copiedMi) = (null, 0);
            if (plan.Repeats is not null)
                (child, startedAt) = (state.GivenUp!.Child + 1, now);
            if (child is not null && now - turnAt >= (plan.Slows?.Wait ?? TimeSpan.Zero))
                (copiedMi, turnAt) = (copiedMi + turnMi, now);
        }

        return false;
    }

    private static MemoryObservation Observe(long usedMi, string info = "") => new(
        usedMi * Mi, InfoText.Parse($"role:master\n{info}"),
        new Dictionary<string, string> { ["client-output-buffer-limit"] = $"normal 0 0 0 slave {49 * Mi} 0 0" });
}
