using RedisInfra.Model.Cluster.Migration;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Model.Cluster.Removal;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Tests.Cluster.Rebalancing;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Tests.Cluster.Removal;

/// <summary>Who may leave, in which steps, and what forbids it.</summary>
public sealed class RemovalPlanTests
{
    [Fact]
    public void Plan_NobodyLeaves_Gone() =>
        Assert.IsType<RemovalResult.Gone>(Plan(StandingCluster.Even(3, 1)));

    [Fact]
    public void Plan_AShardLeaves_MovesSlotsThenForgetsThenResets()
    {
        var steps = Steps(StandingCluster.Even(4, 1), "d-0", "d-1");

        Assert.Equal(["MoveSlots", .. Enumerable.Repeat("Forget", 6), "Reset", "Reset"],
            steps.Items.Select(step => step.GetType().Name));
        Assert.Equal("d-0", Assert.Single(Assert.IsType<RemovalStep.MoveSlots>(steps.Next.Single()).Owners).Name);
        Assert.All(steps.Items.OfType<RemovalStep.Forget>(), step => Assert.Equal(2, step.Ids.Length));
    }

    [Fact]
    public void Plan_AMasterOfAShardThatStaysLeaves_SwitchesOverToAReplicaWhoseLinkIsUp()
    {
        var cluster = StandingCluster.Even(3, 3);
        cluster["b-1"].IsLinkUp = false;

        var hand = Assert.IsType<RemovalStep.Switchover>(Steps(cluster, "b-0", "b-3").Next.Single());

        Assert.Equal(("b-0", "b-2"), (hand.From.Name, Assert.Single(hand.Candidates).Name));
    }

    /// <summary>d-0 gave up its slots, followed c-0, and was then elected in its place.</summary>
    [Fact]
    public void Plan_ALeavingMemberWasElectedInAnotherShard_SwitchesOverToThatShard()
    {
        var cluster = StandingCluster.Even(4, 1);
        cluster["d-0"].Slots = cluster["d-0"].Slots.Union(cluster["c-0"].Slots);
        cluster["c-0"].Slots = SlotSet.Empty;
        foreach (var replica in new[] { "b-1", "c-0", "c-1" })
            cluster[replica].Master = cluster["d-0"].Id;

        var switchover = Assert.IsType<RemovalStep.Switchover>(Steps(cluster, "d-0", "d-1").Next.Single());
        var rebalance = StandingCluster.Text(cluster.Plan(cluster.Request("d-0", "d-1")));

        Assert.Equal(["c-0", "c-1"], switchover.Candidates.Select(member => member.Name));
        Assert.Contains("Run CLUSTER FAILOVER at c-0", rebalance);
    }

    [Fact]
    public void Plan_AReplicaLeaves_NoSlotMoves()
    {
        var steps = Steps(StandingCluster.Even(3, 1), "c-1");

        Assert.DoesNotContain(steps.Items, step => step is RemovalStep.MoveSlots or RemovalStep.Switchover);
        Assert.Equal(5, steps.Items.OfType<RemovalStep.Forget>().Count());
    }

    [Fact]
    public void Plan_AStayingReplicaFollowsAMasterThatLeaves_FollowsAnotherFirst()
    {
        var cluster = StandingCluster.Even(4, 1);
        cluster["c-1"].Master = cluster["d-0"].Id;

        var follow = Steps(cluster, "d-0", "d-1").Items.OfType<RemovalStep.Follow>().Single();

        Assert.Equal(("c-1", "c-0"), (follow.Member.Name, follow.Master.Name));
    }

    [Fact]
    public void Plan_ThoseThatLeftAreForgottenButWereNotResetInThisRun_ResetsThemAgain()
    {
        var cluster = Emptied();
        foreach (var node in cluster.Nodes.Where(node => node.Member.Shard == 3))
            node.IsForgotten = true;

        var steps = Steps(cluster, "d-0", "d-1");

        Assert.Equal(["d-0", "d-1"], steps.Items.Cast<RemovalStep.Reset>().Select(step => step.Member.Name));
    }

    [Fact]
    public void Plan_ThoseThatLeftAreGone_Gone()
    {
        var cluster = Emptied();
        foreach (var node in cluster.Nodes.Where(node => node.Member.Shard == 3))
            (node.IsForgotten, node.Silence) = (true, UnreachableReason.Unreachable);

        var gone = Assert.IsType<RemovalResult.Gone>(Plan(cluster, "d-0", "d-1"));

        Assert.Equal(2, gone.Unreached.Length);
    }

    [Fact]
    public void Plan_AReplicaThatLeavesIsDownAndGivenUp_IsForgottenFirst()
    {
        var cluster = StandingCluster.Even(3, 1);
        Down(cluster, "c-1", NodeFlags.Failed);

        var steps = Steps(cluster, "c-1");

        Assert.All(steps.Items, step => Assert.Equal(RemovalPhase.ForgetGone, step.Phase));
        Assert.Equal(5, steps.Items.Length);
    }

    /// <summary>It may be our way that is cut, not the member that is dead.</summary>
    [Fact]
    public void Plan_AMemberThatLeavesIsUnreachableAndTheOthersSeeIt_NotReady()
    {
        var cluster = StandingCluster.Even(3, 1);
        cluster["c-1"].Silence = UnreachableReason.Unreachable;

        Assert.Contains("c-1 doesn't answer here", NotReady(Plan(cluster, "c-1")), StringComparison.Ordinal);
    }

    [Fact]
    public void Plan_AMemberThatStaysIsUnreachable_NotReady()
    {
        var cluster = StandingCluster.Even(4);
        cluster["a-0"].Silence = UnreachableReason.Unreachable;

        Assert.Contains("a-0 can't be reached", NotReady(Plan(cluster, "d-0")), StringComparison.Ordinal);
    }

    [Fact]
    public void Plan_FewerThanThreeMastersWouldStay_Refused() =>
        AssertRefused("RI3201", Plan(StandingCluster.Even(3), "c-0"));

    [Fact]
    public void Plan_AnOwnerThatLeavesIsDownWithoutAReplica_Refused()
    {
        var cluster = StandingCluster.Even(4);
        Down(cluster, "d-0", NodeFlags.Failed);

        AssertRefused("RI3540", Plan(cluster, "d-0"));
    }

    [Fact]
    public void Plan_ANodeThatNeitherStaysNorLeaves_Refused()
    {
        var cluster = StandingCluster.Even(5);
        var request = RemovalRequest.Create("test", cluster.Nodes.Take(4).Select(node => node.Member),
            new HashSet<string> { "d-0" });

        AssertRefused("RI3011", RemovalPlan.Plan(Observe(cluster, request), request));
    }

    [Fact]
    public void Plan_ALeavingServerIsNotInTheClusterAndHoldsKeys_Refused()
    {
        var cluster = Emptied();
        cluster["d-0"].IsForgotten = cluster["d-1"].IsForgotten = true;
        cluster["d-0"].Keys = 7;
        foreach (var node in cluster.Nodes)
            cluster["d-0"].Unknown.Add(node.Member.Name);

        AssertRefused("RI3013", Plan(cluster, "d-0", "d-1"));
    }

    /// <summary>A member that was reset still has the functions of its cluster. The next run must go on.</summary>
    [Theory]
    [InlineData("shared", false)]
    [InlineData("own", true)]
    public void Plan_AServerThatIsNoPartAndHasFunctions_RefusedOnlyWithoutACopy(string functions, bool isRefused)
    {
        var cluster = Emptied();
        cluster["d-0"].IsForgotten = true;
        cluster["d-1"].IsForgotten = true;
        foreach (var node in cluster.Nodes)
        {
            node.Functions = "shared";
            cluster["d-0"].Unknown.Add(node.Member.Name);
        }
        cluster["d-0"].Functions = functions;

        var plan = Plan(cluster, "d-0", "d-1");

        if (isRefused)
            AssertRefused("RI3013", plan);
        else
            Assert.IsNotType<RemovalResult.Refused>(plan);
    }

    [Fact]
    public void Plan_AReplicaWasElectedWhileItWasForgotten_Refused()
    {
        var cluster = StandingCluster.Even(3, 2);
        (cluster["b-2"].IsForgotten, cluster["b-2"].Master, cluster["b-2"].Slots) = (true, null, cluster["b-0"].Slots);

        AssertRefused("RI3012", Plan(cluster, "b-2"));
    }

    [Fact]
    public void Plan_AMasterOfAShardThatStaysLeavesAndNobodyReplicatesIt_Refused()
    {
        var cluster = StandingCluster.Even(3, 2);
        cluster["b-2"].Master = cluster["a-0"].Id;

        AssertRefused("RI3305", Plan(cluster, "b-0", "b-1"));
    }

    [Fact]
    public void Plan_AMasterThatSwitchesOverHasAnOpenSlot_Refused()
    {
        var cluster = StandingCluster.Even(3, 1);
        cluster["b-0"].Open.Add(new OpenSlot(6000, OpenSlotDirection.Migrating, cluster["a-0"].Id));

        AssertRefused("RI5159", Plan(cluster, "b-0"));
    }

    [Fact]
    public void Plan_AMemberThatGaveItsSlotsStillHoldsKeys_NotReady()
    {
        var cluster = Emptied();
        cluster["d-0"].Keys = 3;

        Assert.Contains("still holds 3 key(s)", NotReady(Plan(cluster, "d-0", "d-1")), StringComparison.Ordinal);
    }

    /// <summary>Keys that it got for an import aren't left over: the slot has to be settled first.</summary>
    [Fact]
    public void Plan_AMemberThatHoldsKeysHasAnOpenSlot_FinishesTheSlotFirst()
    {
        var cluster = Emptied();
        cluster["d-0"].Keys = 3;
        cluster["d-0"].Open.Add(new OpenSlot(6000, OpenSlotDirection.Importing, cluster["a-0"].Id));

        Assert.IsType<RemovalStep.MoveSlots>(Steps(cluster, "d-0", "d-1").Next.Single());
    }

    /// <summary>
    /// All that stay have forgotten it, and its master, which leaves too and has slots, still knows it.
    /// </summary>
    [Fact]
    public void Forecast_OneThatLeftIsKnownToAnotherThatLeaves_TheSlotsMove()
    {
        var cluster = StandingCluster.Even(4, 1);
        foreach (var node in cluster.Nodes.Where(node => node.Member.Shard < 3))
            node.Unknown.Add("d-1");
        var request = Request(cluster, "d-0", "d-1");

        var moves = RemovalForecast.Moves(Observe(cluster, request), request);

        Assert.Equal(cluster["d-1"].Id, Assert.Single(moves.Departed));
        Assert.IsType<RebalanceResult.Steps>(cluster.Plan(moves));
        Assert.IsType<RebalanceResult.Refused>(cluster.Plan(moves with { Departed = [] }));
    }

    /// <summary>Nothing of it is touched while one node's view differs.</summary>
    [Fact]
    public void Plan_OneThatStaysBelievesInAnotherOwner_NotReady()
    {
        var cluster = Emptied();
        cluster["a-1"].Beliefs["a-0"] = record => record with { Slots = SlotSet.Empty };

        Assert.IsType<RemovalResult.NotReady>(Plan(cluster, "d-0", "d-1"));
    }

    [Fact]
    public void Forecast_AfterASwitchover_NoSlotHasToMove()
    {
        var cluster = StandingCluster.Even(3, 1);
        var request = Request(cluster, "b-0");
        var observed = Observe(cluster, request);
        var steps = Assert.IsType<RemovalResult.Steps>(RemovalPlan.Plan(observed, request));
        var moves = RemovalForecast.Moves(observed, request);

        var (after, load) = RemovalForecast.AfterSwitchovers(observed, ClusterLoad.Empty, moves, steps.Items);
        var plan = RebalancePlanner.Plan(after, load, OpenSlotCounts.None, moves);

        Assert.IsType<RebalanceResult.Balanced>(plan);
    }

    [Fact]
    public void Of_AShardInTheMiddleLeaves_ThoseThatStayAreNumberedFirst()
    {
        var cluster = StandingCluster.Even(4, 1);

        var request = Request(cluster, "b-0", "b-1", "c-1");

        Assert.Equal(["a-0 0", "a-1 0", "c-0 1", "d-0 2", "d-1 2"], request.Staying.Members.Select(Text));
        Assert.Equal(["b-0 3", "b-1 3", "c-1 1"], request.Leaving.Select(Text));
    }

    private static string Text(Member member) => $"{member.Name} {member.Shard}";

    /// <summary>Four shards of two whose last has given its slots away.</summary>
    private static StandingCluster Emptied()
    {
        var cluster = StandingCluster.Even(3, 1);
        cluster.AddShard(1);
        return cluster;
    }

    private static void Down(StandingCluster cluster, string name, NodeFlags flag)
    {
        cluster[name].Silence = UnreachableReason.Unreachable;
        foreach (var node in cluster.Nodes)
            node.Beliefs[name] = record => record with { Flags = record.Flags | flag, IsConnected = false };
    }

    private static RemovalRequest Request(StandingCluster cluster, params string[] leaving) =>
        RemovalRequest.Create("test", cluster.Nodes.Select(node => node.Member), leaving.ToHashSet());

    private static ObservedCluster Observe(StandingCluster cluster, RemovalRequest request) =>
        cluster.Observe(new RebalanceRequest(request.Staying) { Leaving = request.Leaving });

    private static RemovalResult Plan(StandingCluster cluster, params string[] leaving)
    {
        var request = Request(cluster, leaving);
        return RemovalPlan.Plan(Observe(cluster, request), request);
    }

    private static RemovalResult.Steps Steps(StandingCluster cluster, params string[] leaving)
    {
        var plan = Plan(cluster, leaving);
        return plan as RemovalResult.Steps ?? throw new InvalidOperationException(plan switch
        {
            RemovalResult.NotReady wait => wait.Reason,
            RemovalResult.Refused refused => string.Join('\n', refused.Diagnostics),
            _ => "gone",
        });
    }

    private static string NotReady(RemovalResult plan) => Assert.IsType<RemovalResult.NotReady>(plan).Reason;

    private static void AssertRefused(string code, RemovalResult plan) =>
        Assert.Contains(Assert.IsType<RemovalResult.Refused>(plan).Diagnostics, found => found.Code == code);
}
