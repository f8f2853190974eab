using Moq;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Cluster.Migration;

/// <summary>A source that can't be asked never counts as one that has lost no write.</summary>
public sealed class WritePauseGuardTests
{
    private static readonly Member s_source = new("a", 0, 0, "127.0.0.1", 7000);
    private static readonly Member s_destination = new("b", 1, 0, "127.0.0.1", 7001);

    private readonly WritePauseGuard _handoffs;
    private RespValue _migrationsOfSource = RespValue.Create([]);

    public WritePauseGuardTests()
    {
        var nodes = new Mock<INodes>();
        nodes.Setup(n => n.Time).Returns(TimeProvider.System);
        nodes.Setup(n => n.Access).Returns(new ClusterAccess());
        nodes.Setup(n => n.SendAsync(s_source, It.IsAny<IReadOnlyList<RespCommand>>(), It.IsAny<SendOptions>(),
                It.IsAny<CancellationToken>()))
            .ReturnsAsync(() => [_migrationsOfSource]);
        _handoffs = new(new(nodes.Object, new MoveOptions(), new MoveTally(TimeProvider.System), default, default));
    }

    [Theory]
    [InlineData(61, true, 1)]
    [InlineData(61, false, 1)]
    [InlineData(0, true, 0)]
    [InlineData(0, false, 0)]
    public async Task CheckAsync_SourceHasRestartedOrIsUnreachable_ReportsAMigrationThatOutlastedThePause(
        int secondsAgo, bool isSourceReachable, int expected)
    {
        Start(secondsAgo);
        var observed = Observation(isSourceReachable);

        _handoffs.Observe(observed);

        Assert.Equal(expected, _handoffs.Unchecked().Count());
        Assert.Equal(expected, (await _handoffs.CheckAsync(observed)).Count(loss => loss.Code == "RI3258"));
    }

    [Fact]
    public async Task CheckAsync_SourceHasConfirmedALongMigrationBeforeItsRestart_ReportsNothing()
    {
        _migrationsOfSource = RespValue.Create([Replies.Texts("name", "job", "state", "success")]);
        await _handoffs.FinishedAsync(Start(secondsAgo: 600));
        _migrationsOfSource = RespValue.Create([]);

        Assert.Empty(await _handoffs.CheckAsync(Observation(isSourceReachable: true)));
    }

    private static NodeId IdOf(Member member) => NodeId.Parse(new string(member.Name[0], 40));

    private static NodeView.Live View(Member member, string slots)
    {
        var line = $"{IdOf(member).Value} 127.0.0.1:{member.Port}@17000 myself,master - 0 0 1 connected {slots}";
        return new(member, ClusterNodesText.Parse(line), true, 0, true, "valkey 9.1", 15000, 0);
    }

    private static ObservedCluster Observation(bool isSourceReachable) =>
        new(isSourceReachable ? [View(s_source, "0"), View(s_destination, "1")] : [View(s_destination, "1")]);

    private WritePauseGuard.Handoff Start(int secondsAgo) => _handoffs.Started(
        new(s_source, IdOf(s_source), s_destination, IdOf(s_destination), [1], 100),
        SlotTaskDialect.For(MigrationMethod.ValkeyMigrateSlots), "job",
        TimeProvider.System.GetTimestamp() - (secondsAgo * TimeProvider.System.TimestampFrequency));
}
