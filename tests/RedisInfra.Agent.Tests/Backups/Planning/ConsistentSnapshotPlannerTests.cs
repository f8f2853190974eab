using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public class ConsistentSnapshotPlannerTests
{
    private const string Master = "role:master master_replid:x";
    private const string Replica = "role:slave master_link_status:up master_replid:x";

    [Theory]
    [InlineData("1", Master, Replica)]
    [InlineData("2", Master, Replica, $"{Replica} master_repl_offset:9")]
    [InlineData("1", Master, Replica, $"{Replica} master_repl_offset:9 aof_rewrite_in_progress:1")]
    [InlineData("0", Master, $"{Replica} master_link_status:down")]
    [InlineData("s:1 is saving", Master, $"{Replica} rdb_bgsave_in_progress:1")]
    [InlineData("a has 2 masters", Master, Master)]
    [InlineData("no master answers for a", $"{Master} loading:1")]
    [InlineData("s:1 follows a master that wasn't found", Master, $"{Replica} master_replid:y")]
    public void Plan_OneShard_ChoosesItsSource_OrSaysWhyNot(string expected, params string[] servers)
    {
        var plan = Plan(BackupTopology.Sentinel, [.. servers.Select(Reading)]);

        Assert.Equal(expected, plan.Obstacles is [] ? $"{plan.Shards.Single().Source.Server.Port}" : plan.Obstacles[0]);
    }

    [Theory]
    [InlineData("", "0-99 101-16383", "100", "")]
    [InlineData("no master answers for 1 slot", "0-99 101-16383")]
    [InlineData("s:1 and another master claim the same slots", "0-16383", "100")]
    [InlineData("slots move from or to s:1", "0-99", "100-16383 [7-<-67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1]")]
    public void Plan_Cluster_NeedsEachSlotOnce(string obstacles, params string[] slots) => Assert.Equal(
        obstacles,
        string.Join("; ", Plan(
            BackupTopology.Cluster,
            [
                .. slots.Select((own, i) => Reading(Master, i) with { Node = Owner(own) }),
            ]).Obstacles));

    [Theory]
    [InlineData("cluster_slot_migration_active_tasks:1")]
    [InlineData("mem_cluster_slot_import:20480")]
    public void Plan_AtomicMigrationRuns_Waits(string field) => Assert.Equal(
        ["slots move from or to s:0"],
        Plan(
            BackupTopology.Cluster,
            [Reading($"{Master} {field}", 0) with { Node = Owner("0-16383") }])
            .Obstacles);

    private static NodeRecord Owner(string slots) =>
        ClusterNodesText.ParseLine($"{new string('a', 40)} :6379@16379 myself,master - 0 0 1 connected {slots}");

    private static ServerReading Reading(string info, int port) => new(new("a", "s", port), info.Replace(' ', '\n'));

    private static ConsistentSnapshotPlan Plan(BackupTopology topology, ServerReading[] readings) =>
        ConsistentSnapshotPlanner.Plan(
            new("", topology, [.. readings.Select(reading => reading.Server)], "", "", new(1)), readings);
}
