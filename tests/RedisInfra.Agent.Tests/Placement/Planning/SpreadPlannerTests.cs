using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Agent.Placement.Planning;
using RedisInfra.Contract.Placement;
using RedisInfra.Contract.Rollout;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Tests.Placement.Planning;

/// <summary>Node a has the masters m0 and m1, and only the promotion of r1 on node c removes that.</summary>
public sealed class SpreadPlannerTests
{
    private static readonly string[] s_hosts = ["m0", "r0", "m1", "r1", "m2", "r2"];
    private static readonly string[] s_nodes = ["a", "b", "a", "c", "b", "a"];
    private static readonly string[] s_slots = ["0-5460", "5461-10921", "10922-16383"];

    private static readonly Dictionary<string, Func<AgentRoleReport, AgentRoleReport>> s_obstacles = new()
    {
        ["holds the roles"] = report => report with { IsHeld = true },
        ["is about to stop"] = report => report with { IsLeaving = true },
        ["moves slots"] = report => report with { Role = report.Role with { IsMovingSlots = true } },
        ["knows other roles"] = report => report with { View = "another" },
        ["been ready"] = report => report with { ReadyFor = TimeSpan.FromSeconds(119) },
    };

    private static readonly Dictionary<string, Func<RoleReport, RoleReport>> s_unfitReplicas = new()
    {
        ["declines"] = role => role with { Declines = true },
        ["has no link"] = role => role with { IsConnected = false },
        ["was flushed"] = role => role with { Keys = role.Keys with { Keys = 0 } },
        ["has another history"] = role => role with { Keys = role.Keys with { ReplicationId = "older" } },
    };

    private readonly NodeTable _known = NodeTable.Parse(string.Join('\n', s_hosts.Select((_, index) => Line(index))));
    private readonly Dictionary<string, AgentRoleReport> _answers;

    public SpreadPlannerTests()
    {
        var view = ViewDigest.OfRoles(_known.Lines.Reverse());
        _answers = s_hosts.Index().ToDictionary(
            host => host.Item, host => new AgentRoleReport(Role(host.Index), view, TimeSpan.FromMinutes(2)));
    }

    public static TheoryData<string> Obstacles => [.. s_obstacles.Keys];

    public static TheoryData<string> UnfitReplicas => [.. s_unfitReplicas.Keys];

    private Dictionary<string, RoleReport> Roles =>
        _answers.ToDictionary(answer => answer.Key, answer => answer.Value.Role);

    [Fact]
    public void Next_CalmAndCrowded_SwitchesOver()
    {
        var decision = Assert.IsType<SpreadDecision.SwitchOver>(SpreadPlanner.Next(_known, s_hosts, _answers));

        Assert.Equal("r1 on c replaces m1 on a", $"{decision.Step}");
    }

    [Theory]
    [MemberData(nameof(Obstacles))]
    public void Next_ObstacleInAnotherShard_Waits(string reason)
    {
        _answers["r2"] = s_obstacles[reason](_answers["r2"]);

        var wait = Assert.IsType<SpreadDecision.Wait>(SpreadPlanner.Next(_known, s_hosts, _answers));

        Assert.Contains(reason, wait.Reason);
    }

    [Fact]
    public void Next_MemberDoesNotAnswer_Waits()
    {
        _answers.Remove("r2");

        Assert.Equal(new SpreadDecision.Wait("r2 doesn't answer"), SpreadPlanner.Next(_known, s_hosts, _answers));
    }

    [Fact]
    public void Next_UndeclaredMember_Waits() =>
        Assert.IsType<SpreadDecision.Wait>(SpreadPlanner.Next(_known, s_hosts[..^1], _answers));

    [Theory]
    [MemberData(nameof(UnfitReplicas))]
    public void Plan_UnfitReplica_IsNotPromoted(string fault)
    {
        var roles = Roles;
        roles["r1"] = s_unfitReplicas[fault](roles["r1"]);

        Assert.Empty(MasterSpread.PlanSwitchovers(roles));
    }

    [Theory]
    [InlineData("r2", 1)]
    [InlineData("m2", 0)]
    public void Plan_MemberDoesNotAnswer_NeedsAllMasters(string unreachable, int switchovers)
    {
        _answers.Remove(unreachable);

        Assert.Equal(switchovers, MasterSpread.PlanSwitchovers(Roles).Length);
    }

    [Fact]
    public void Schedule_FailedSwitchovers_BackOffUntilTheViewChanges()
    {
        var order = SpreadPlanner.Next(_known, s_hosts, _answers);
        var schedule = SpreadSchedule.None.Seen("view", TimeSpan.Zero);
        var minutes = new List<double>();
        for (var attempt = 0; attempt < 4; attempt++)
        {
            minutes.Add(Math.Floor(schedule.DueAt.TotalMinutes));
            schedule = schedule.Seen("view", schedule.DueAt).After(order, schedule.DueAt);
        }

        Assert.Equal([0, 10, 30, 70], minutes);
        Assert.Equal(TimeSpan.FromMinutes(73, 20), schedule.Seen("another view", TimeSpan.FromMinutes(73)).DueAt);
    }

    [Theory]
    [InlineData(120, 20)]
    [InlineData(600, 100)]
    [InlineData(86_400, 600)]
    public void Schedule_AnObstacleLasts_AsksLessOften(int seconds, int pause)
    {
        var now = TimeSpan.FromSeconds(seconds);

        var schedule = SpreadSchedule.None.Seen("view", TimeSpan.Zero).After(new SpreadDecision.Wait("a hold"), now);

        Assert.Equal(TimeSpan.FromSeconds(pause), schedule.DueAt - now);
    }

    private static string IdOf(int index) => new((char)('1' + index), 40);

    private static string Line(int index)
    {
        var self = index == 0 ? "myself," : "";
        var role = index % 2 == 0
            ? $"master - 0 0 1 connected {s_slots[index / 2]}"
            : $"slave {IdOf(index - 1)} 0 0 1 connected";
        return $"{IdOf(index)} 10.0.0.{index}:6379@16379 {self}{role}";
    }

    private RoleReport Role(int index)
    {
        var line = _known.Lines[index];
        var keys = new KeyCountSample($"history-{index / 2}", Offset: 9_000, Keys: 100, HasOneDatabase: true);
        return new(line.Id.Value, line.Master?.Value, line.Slots.Count, keys)
        {
            Place = new Place(s_nodes[index], Zone: null),
            IsConnected = true,
        };
    }
}
