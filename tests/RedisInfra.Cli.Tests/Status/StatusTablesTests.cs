using RedisInfra.Admin.Zookeeper;
using RedisInfra.Cli.Status;
using RedisInfra.Cli.Tests.Deployed;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Sentinel;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Cli.Tests.Status;

public sealed class StatusTablesTests
{
    private static readonly EnsembleSpec s_ensemble = new("zk", [new(1, "zk-0.n"), new(2, "zk-1.n")]);

    [Fact]
    public void Create_Cluster_HasEachMemberWithItsNodeAndZone()
    {
        var records = ClusterNodesText.Parse(
            $"{new string('a', 40)} 127.0.0.1:1@2 myself,master - 0 0 1 connected 0-16383\n");
        var member = new Member("cache-0", 0, 0, "127.0.0.1", 1);
        var views = new ObservedCluster([new NodeView.Live(member, records, true, 7, true, "7.4.2", 15000, 0)]);

        var table = Assert.Single(Tables(new ObservedTopology.RedisCluster("cache", views)));

        Assert.Equal("16384 of 16384 slots", table.Summary);
        Assert.Equal("cache-0|master|0|16384|7||||||n1|z1|||3 h|ok", Text(table.Rows[0]));
    }

    [Fact]
    public void Create_SetWithAReplicaThatIsDown_NamesTheFindingInItsRow()
    {
        var declared = new DeclaredSet(
            "cache", [new("cache-0", "cache-0.n:6379"), new("cache-1", "cache-1.n:6379")],
            [new("cache-sentinel-0", "s0.n:26379")], 2);
        var sentinel = new ObservedSentinel("s0.n:26379")
        {
            Id = "s0",
            IsWatching = true,
            Master = "cache-0.n:6379",
            MasterFlags = ["master"],
            Quorum = 2,
            Replicas = [new KnownInstance("cache-1.n:6379", "b", ["slave"])],
        };
        var master = new ObservedServer("cache-0.n:6379")
        {
            RunId = "a",
            IsMaster = true,
            ReplicationId = "h",
            Offset = 9,
            Keys = 7,
        };
        var replica = new ObservedServer("cache-1.n:6379") { Problem = "no connection" };
        var set = new ObservedTopology.SentinelSet(declared, new ObservedSet("cache", [sentinel], [master, replica]));

        var tables = Tables(set, new Finding(HealthLevel.AtRisk, HealthErrors.PodNotReady.At("server cache-1.n:6379")));

        Assert.Equal("master cache-0", tables[0].Summary);
        Assert.Equal("cache-1|||||||||||||at risk RI4934", Text(tables[0].Rows[1]));
        Assert.Equal("cache-sentinel-0|cache-0|2|0|1|||||ok", Text(tables[1].Rows[0]));
    }

    [Fact]
    public void Create_PoolWithAShardThatDoesntAnswer_HasNoNumbersForIt()
    {
        var spec = new PoolSpec(
            "shop/main", [new("shop-main-0", "a.n", 6379, 1), new("shop-main-1", "b.n", 6379, 1)],
            RingHash.Fnv1aBits64, RingDistribution.Modula, RingChangePolicy.Move, "a=b");
        var answer = new ShardAnswer("shop-main-0")
        {
            Info = InfoText.Parse("used_memory:2048\nmaxmemory:4096\ndb0:keys=7,expires=0"),
            Fence = new RingFence(4, false, spec.Ring, null),
        };
        var failure = new ShardAnswer("shop-main-1") { Failure = "can't be reached" };

        var table = Assert.Single(Tables(new ObservedTopology.Pool(spec, [answer, failure])));

        Assert.Equal("1 of 1 proxies serve, generation 4 is open", table.Summary);
        Assert.Equal("shop-main-0|1|50.0 %|7|2.0 KiB|4.0 KiB|50 %|||||ok", Text(table.Rows[0]));
        Assert.Equal("shop-main-1|1|50.0 %|||||||||unknown", Text(table.Rows[1]));
    }

    [Theory]
    [InlineData("0x20000000a", "0x200000007", 3)]
    // From before the election: it has all but the changes since.
    [InlineData("0x200000002", "0x1000000ff", 2)]
    [InlineData("0x200000000", "0x1000000ff", 0)]
    public void Create_FollowerIsBehind_SaysByHowManyChanges(string leader, string follower, int lag)
    {
        var configuration = new ZookeeperConfiguration(0x100000007, [.. s_ensemble.Servers]);
        var ensemble = new ObservedTopology.Ensemble(
            s_ensemble, configuration, [Answer(0, "leader", leader), Answer(1, "follower", follower)], null);

        var table = Assert.Single(Tables(ensemble));

        Assert.Equal("2 of 2 servers vote, configuration 100000007", table.Summary);
        Assert.Equal($"zk-1|follower|yes|{lag}|2|5|2.0 KiB|||3.8.0|||ok", Text(table.Rows[1]));
    }

    [Fact]
    public void Create_VoterGivesNoAnswer_IsNotCountedAsVoting()
    {
        var configuration = new ZookeeperConfiguration(1, [.. s_ensemble.Servers]);
        var down = new EnsembleAnswer(s_ensemble.Servers[1], ZookeeperRole.None, "");
        var ensemble = new ObservedTopology.Ensemble(
            s_ensemble, configuration, [Answer(0, "leader", "0x1"), down], null);

        Assert.StartsWith("1 of 2 servers vote", Assert.Single(Tables(ensemble)).Summary);
    }

    private static EnsembleAnswer Answer(int index, string role, string zxid)
    {
        var text = "Zookeeper version: 3.8.0-5a02a05e, built on 2022-02-25 08:49 UTC\n"
            + $"Outstanding: 2\nZxid: {zxid}\nMode: {role}\nNode count: 5\nzk_approximate_data_size\t2048\n";
        return new EnsembleAnswer(s_ensemble.Servers[index], FourLetterWord.RoleOf(text), text);
    }

    private static string Text(StatusCell[] row) => string.Join('|', row.Select(cell => cell.Text));

    private static IReadOnlyList<StatusTable> Tables(ObservedTopology topology, params Finding[] findings)
    {
        var state = new StateDocument();
        state.Add("redisinfra:index:RedisCluster", "cache");
        var agent = AgentReply.Done with { Health = new() { MasterSince = DateTimeOffset.UnixEpoch.AddHours(-3) } };
        var observation = new Observation(DateTimeOffset.UnixEpoch)
        {
            Pods = [new("cache-0", "u", StateDocument.Labels) { Node = "n1", IsReady = true, Agent = agent }],
            Nodes = [new ObservedNode("n1", IsReady: true) { Zone = "z1" }],
            Topologies = [topology],
        };
        return new StatusTables(observation, new DeploymentHealth([.. findings]))
            .Create(Assert.Single(state.Deployments), new Declaration([]));
    }
}
