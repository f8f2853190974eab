using System.Text.RegularExpressions;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Contract.Cluster;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

/// <summary>Whether a master of a Redis Cluster starts, for each answer of its replica.</summary>
public sealed partial class StartPlannerTests
{
    private const string Nodes = """
        m 10.0.0.2:6379@16380,master master - 0 7 1 connected 0-99 200
        r 10.0.0.3:6379@16379,replica slave m 0 9 1 connected
        o 10.0.0.4:6379@16379,other master - 0 9 2 connected 100-199
        """;

    private static readonly MemberNames s_names = new("master", ["replica"], ["other"]);

    [Theory]
    [InlineData(NodeStep.Start, "number_of_functions:0")]
    [InlineData(NodeStep.Wait, null)]
    [InlineData(NodeStep.Elect, "number_of_functions:1")]
    [InlineData(NodeStep.Elect, "number_of_libraries:1")]
    [InlineData(NodeStep.Elect, "db3:keys=1,expires=0,avg_ttl=0")]
    [InlineData(NodeStep.Wait, "db0:keys=1\nmaster_link_status:up")]
    public void EmptyMaster_StartsOnlyIfItsReplicaIsKnownToBeEmpty(NodeStep step, string? info) =>
        Assert.Equal(step, Next(new SavedData.None(), info is null ? null : Report("r", info)).Step);

    [Theory]
    [InlineData(NodeStep.Elect, 501, 3, "")]
    [InlineData(NodeStep.Start, 500, 3, "")]
    [InlineData(NodeStep.Start, 501, -1, "master_replid:old")]
    [InlineData(NodeStep.Elect, 501, -1, "master_replid:own")]
    [InlineData(NodeStep.Elect, 600, -1, "master_replid2:own\nsecond_repl_offset:502")]
    [InlineData(NodeStep.Start, 600, -1, "master_replid2:own\nsecond_repl_offset:501")]
    public void MasterWithASnapshot_StartsUnlessAReplicaIsAhead(NodeStep step, int offset, int down, string ids) =>
        Assert.Equal(step, Next(
            new SavedData.Snapshot(500, "own"),
            Report("r", $"slave_repl_offset:{offset}\nmaster_link_down_since_seconds:{down}\n{ids}\ndb0:keys=1")).Step);

    /// <summary>Its replica may have been away for days.</summary>
    [Fact]
    public void MasterWithASnapshotWithoutAnOffset_IsNotReplacedByARestartedReplica()
    {
        var known = NodeTable.Parse(As("m", Nodes));
        var input = new StartInput(s_names, known, new SavedData.Snapshot(0), default, default) { ReplicationId = "a" };
        var replica = Report("r", "master_replid:a\nslave_repl_offset:9\ndb0:keys=1") with { HasRestarted = true };

        Assert.Equal(
            NodeStep.Start,
            StartPlanner.Next(input, new Dictionary<string, NodeReport> { ["replica"] = replica }).Step);
    }

    [Theory]
    [InlineData(NodeStep.Wait, 500, 11)]
    [InlineData(NodeStep.Start, 500, 12)]
    [InlineData(NodeStep.Wait, -1, 3600)]
    public void UnreachableReplica_IsAwaitedForAnElection_OrForEverWithoutData(
        NodeStep step, int offset, int seconds) =>
        Assert.Equal(step, Next(new SavedData.Snapshot(offset), null, seconds).Step);

    [Fact]
    public void AbsentReplica_IsAwaited_AndItsVolumeIsOnlyGivenUpWithItsNode() => Assert.Matches(
        "bring it back.*Only if the node or its disk is gone for good, see [^ ]*#replace-a-lost-volume$",
        Next(new SavedData.None(), null, seconds: 3600).Reason);

    [Fact]
    public void NameOfTheReplica_LeadsToAnotherMember_IsNoAnswer() =>
        Assert.Equal(NodeStep.Wait, Next(new SavedData.None(), Report("o", "")).Step);

    [Fact]
    public void ReplicaWithOtherSlots_OnlyTakesOverAfterTheTimeForAnElection()
    {
        var report = Report("r", "db0:keys=1", Nodes.Replace("0-99 200", "0-99 200-201"));

        Assert.Equal(NodeStep.Wait, Next(new SavedData.None(), report).Step);
        Assert.Equal(NodeStep.ForcePromotion, Next(new SavedData.None(), report, seconds: 12).Step);
    }

    /// <summary>While another member knows of its election, the replica will learn of it, too.</summary>
    [Theory]
    [InlineData(NodeStep.RecoverIdentity, true)]
    [InlineData(NodeStep.Wait, false)]
    public void EmptyMaster_FollowsAFormerOne_OnlyIfNobodyKnowsOfItsElection(NodeStep step, bool isForgotten)
    {
        var before = Nodes.Replace("master - 0 7 1 connected 0-99 200", "slave r 0 7 0 connected")
            .Replace("slave m 0 9 1 connected", "master - 0 9 0 connected 0-99 200");
        var input = new StartInput(
            s_names, NodeTable.Parse(As("m", Nodes)), new SavedData.None(), TimeSpan.Zero, TimeSpan.FromHours(1));
        var answers = new Dictionary<string, NodeReport>
        {
            ["replica"] = Report("r", "db0:keys=1", before),
            ["other"] = Report("o", "", isForgotten ? before : Nodes),
        };

        Assert.Equal(answers.Keys, StartPlanner.Hosts(input));
        Assert.Equal(step, StartPlanner.Next(input, answers).Step);
    }

    [Fact]
    public void MemberWithoutADisk_GetsTheNodesOfAnother_WithoutItsOpenSlots()
    {
        var input = new StartInput(s_names, new([]), new SavedData.None(), TimeSpan.FromSeconds(5), TimeSpan.Zero);
        var other = Report("o", "cluster_current_epoch:4", $"{Nodes} [100->-m]\nh :0@0 handshake - 0 0 0 connected");

        Assert.Equal(
            WithIds("""
            m 10.0.0.2:6379@16380,master myself,master - 0 0 1 connected 0-99 200
            r 10.0.0.3:6379@16379,replica slave m 0 0 1 connected
            o 10.0.0.4:6379@16379,other master - 0 0 2 connected 100-199
            vars currentEpoch 4 lastVoteEpoch 4

            """),
            $"{StartPlanner.Next(input, new Dictionary<string, NodeReport> { ["other"] = other }).Nodes}");
    }

    [Fact]
    public void MemberWithoutADisk_IgnoresAJoiningMemberWithTheNodesOfAnEarlierCluster()
    {
        const string Earlier = """
            x 10.0.0.2:6379@16379,master master - 0 7 50 connected 0-9
            y 10.0.0.9:6379@16379,joining master - 0 9 51 connected 10-200
            """;
        var input = new StartInput(s_names, new([]), new SavedData.None(), TimeSpan.FromSeconds(5), TimeSpan.Zero);
        var answers = new Dictionary<string, NodeReport>
        {
            ["replica"] = Report("r", "cluster_current_epoch:4"),
            ["other"] = Report("o", "cluster_current_epoch:4"),
            ["joining"] = Report("y", "cluster_current_epoch:51", Earlier),
        };

        Assert.Equal(NodeIds.Of("m"), StartPlanner.Next(input, answers).Nodes?.Self?.Id);
    }

    [Theory]
    [InlineData(-1, "FA0161C001" + "F7810102030405060708020205016100" + "F50161" + "FF")]
    [InlineData(500, "FA0161C3020500" + "61" + "FA0B7265706C2D6F6666736574C1F401" + "FE00")]
    [InlineData(0, "FA0161C001" + "FE00")]
    [InlineData(0, "FA01")]
    public void SnapshotHead_HasItsOffset_OrNoKeys(long offset, string hex) => Assert.Equal(
        offset,
        SavedData.From(SnapshotHead.Read(new MemoryStream([.. "REDIS0010"u8, .. Convert.FromHexString(hex)]))).Offset);

    private static NodeReport Report(string id, string info, string nodes = Nodes) =>
        NodeReport.From(InfoText.Parse(info), As(id, nodes));

    private static string As(string id, string nodes) => WithIds(string.Join('\n', nodes.Split('\n').Select(
        line => line.Split(' ', 3) is [var own, var address, var rest] && own == id
            ? $"{id} {address} myself,{rest}" : line)));

    /// <summary>The texts of these tests have a single letter for each id.</summary>
    private static string WithIds(string nodes) => Letter().Replace(nodes, letter => NodeIds.Of(letter.Value).Value);

    [GeneratedRegex(@"\b[a-z]\b")]
    private static partial Regex Letter();

    private static NodeDecision Next(SavedData saved, NodeReport? replica, int seconds = 0) => StartPlanner.Next(
        new(s_names, NodeTable.Parse(As("m", Nodes)), saved, TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(seconds)),
        replica is null ? [] : new Dictionary<string, NodeReport> { ["replica"] = replica });
}
