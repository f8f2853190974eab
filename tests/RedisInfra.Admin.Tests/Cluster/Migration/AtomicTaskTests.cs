using Moq;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Cluster.Migration;

public sealed class AtomicTaskTests
{
    private const string Job = "job";
    private static readonly TimeSpan s_deadline = TimeSpan.FromSeconds(30);
    private static readonly Member s_source = new("a", 0, 0, "127.0.0.1", 7000);
    private static readonly Member s_destination = new("b", 1, 0, "127.0.0.1", 7001);

    /// <summary>A source that has given its word doesn't give the job up; its end is waited for.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public async Task RunAsync_AbortedWhileTheServerRefusesToGiveUp_WaitsForTheEnd(int refusals)
    {
        using var abort = new CancellationTokenSource();
        var asked = 0;
        var isBegun = false;
        var told = new List<string>();
        var nodes = Answering((member, command) =>
        {
            told.Add(command);
            if (command == "CLUSTER NODES")
                return RespValue.Bulk(Nodes(member));
            if (command == "CLUSTER MIGRATESLOTS")
                isBegun = true;
            if (command == "CLUSTER GETSLOTMIGRATIONS")
            {
                if (isBegun && asked == 0)
                    abort.Cancel();
                return isBegun ? RespValue.Create([State(asked > refusals ? "success" : "failover-granted")])
                    : RespValue.Create([]);
            }
            if (command == "EVAL")
                asked++;
            return RespValue.Create(0);
        });

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => RunAsync(nodes, abort.Token).WaitAsync(s_deadline));

        Assert.Equal(refusals + 1, told.Count(command => command == "EVAL"));
        Assert.DoesNotContain("CLUSTER CANCELSLOTMIGRATIONS", told);
    }

    private static INodes Answering(Func<Member, string, RespValue> answer)
    {
        var nodes = new Mock<INodes>();
        nodes.Setup(n => n.Time).Returns(TimeProvider.System);
        nodes.Setup(n => n.Access).Returns(new ClusterAccess());
        nodes.Setup(n => n.SendAsync(It.IsAny<Member>(), It.IsAny<IReadOnlyList<RespCommand>>(),
                It.IsAny<SendOptions>(), It.IsAny<CancellationToken>()))
            .ReturnsAsync((Member member, IReadOnlyList<RespCommand> commands, SendOptions _, CancellationToken stop) =>
            {
                stop.ThrowIfCancellationRequested();
                return [.. commands.Select(command => answer(member, command.Name))];
            });
        return nodes.Object;
    }

    private static async Task RunAsync(INodes nodes, CancellationToken abort)
    {
        var observed = new ObservedCluster([.. new[] { s_source, s_destination }.Select(member =>
            new NodeView.Live(member, ClusterNodesText.Parse(Nodes(member)), true, 0, true, "valkey 9.1", 15000, 0))]);
        var window = new SlotWindow(s_source, Id(s_source), s_destination, Id(s_destination), [1], 100);
        var context = new MoveContext(nodes, new MoveOptions { SettlePoll = TimeSpan.FromMilliseconds(1) },
            new MoveTally(nodes.Time), abort, abort);
        await new AtomicTask(context, new ClusterMasters(context, observed), window,
            SlotTaskDialect.For(MigrationMethod.ValkeyMigrateSlots)).RunAsync();
    }

    private static RespValue State(string state) =>
        Replies.Texts("name", Job, "operation", "EXPORT", "slot_ranges", "1", "state", state, "message", "");

    private static string Nodes(Member asked) =>
        string.Join('\n', Line(s_source, "0-9", asked), Line(s_destination, "", asked));

    private static string Line(Member member, string slots, Member asked) =>
        $"{Id(member).Value} 127.0.0.1:{member.Port}@{member.Port + 10000} "
        + $"{(member == asked ? "myself," : "")}master - 0 0 {member.Shard + 1} connected {slots}";

    private static NodeId Id(Member member) => NodeId.Parse(new string(member.Name[0], 40));
}
