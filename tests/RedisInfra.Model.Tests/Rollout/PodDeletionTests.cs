using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Slots;
using static RedisInfra.Model.Rollout.ServerData;

namespace RedisInfra.Model.Tests.Rollout;

public sealed class PodDeletionTests
{
    private static readonly RedisServer s_master = new("a", 100) { IsMaster = true, Slots = SlotSet.All };
    private static readonly RedisServer s_replica = new("a", 100);

    private static readonly Dictionary<string, ServerData> s_servers = new()
    {
        ["master"] = s_master,
        ["saved master"] = s_master with { IsSaved = true },
        ["master that saves slowly"] = s_master with { IsSaved = true, LastSaveDuration = TimeSpan.FromSeconds(20) },
        ["large master"] = s_master with { IsSaved = true, Summary = new() { Bytes = 2L << 30 } },
        ["large master with an AOF"] =
            s_master with { IsSaved = true, WritesAof = true, Summary = new() { Bytes = 2L << 30 } },
        ["empty master"] = s_master with { ReplicationId = "b", Offset = 500, IsEmpty = true },
        ["unrelated master"] = s_master with { ReplicationId = "b", Offset = 500 },
        ["promoted replica"] = s_master with { ReplicationId = "b", FormerReplicationId = "a" },
        ["master of one half"] = s_master with { ReplicationId = "b", Slots = SlotSet.Parse("0-8191") },
        ["master of the other half"] = s_master with { ReplicationId = "c", Slots = SlotSet.Parse("8192-16383") },
        ["replica"] = s_replica,
        ["linked replica that lags"] = s_replica with { Offset = 90, IsLinked = true },
        ["unlinked replica that lags"] = s_replica with { Offset = 90 },
        ["loading"] = s_replica with { IsLoading = true, IsEmpty = true },
        ["stopped"] = new Stopped(),
        ["silent"] = new Unreachable("BUSY"),
        ["zookeeper"] = new ServerData.Zookeeper(),
    };

    [Theory]
    [InlineData("INFO: BUSY Redis is busy running a script.", "emergencies.md#a-script-never-ends")]
    [InlineData("it refuses the connection", "when the server answers")]
    public void ManualRefusal_ServerDoesNotSayWhatItHas_DoesNotAskForPersistence(string reason, string advice)
    {
        var pod = new PodData("a-0", IsEphemeral: false, WasReady: true, new Unreachable(reason));

        var remedy = PodDeletion.ManualRefusal(pod).Remedy;

        Assert.Contains(advice, remedy);
        Assert.DoesNotContain("persistence", remedy);
    }

    [Theory]
    [InlineData(false, "master of one half")]
    [InlineData(false, "empty master")]
    [InlineData(true, "promoted replica")]
    [InlineData(true, "unrelated master")]
    public void IsAllowed_SavedReplicaThatLostItsMaster_NeedsAMaster(bool may, string other)
    {
        var server = s_replica with { IsSaved = true, HasLostMaster = true };
        var pod = new PodData("a-1", IsEphemeral: false, WasReady: true, server);

        Assert.Equal(may, PodDeletion.IsAllowed(Durability.Volume, pod, [s_servers[other]]));
    }

    [Theory]
    [InlineData(false, "a-0")]
    [InlineData(true, "a-1")]
    public void WithoutKept_ABrokenMaster_RestartsBeforeItsKeptReplica(bool isMasterReady, string next)
    {
        var left = RolloutPlan.WithoutKept(
            [new("a-0", 0, isMasterReady, false), new("a-1", 0, false, false)], new HashSet<string> { "a-1" });

        Assert.Equal(next, Assert.Single(RolloutPlan.Candidates(left, 1)).Name);
    }

    [Theory]
    [InlineData(true, true, true)]
    [InlineData(true, false, false)]
    [InlineData(false, true, false)]
    public void IsAllowed_FilesBesideTheDeclaredVolume_NeedsConsentOrACopy(bool isAlone, bool hasConsent, bool may)
    {
        var server = s_master with { IsSaved = true };
        var pod = new PodData("a-0", IsEphemeral: true, WasReady: true, server)
        {
            IsReady = true,
            IsOnlyMember = isAlone,
            IsLossAllowed = hasConsent,
        };

        Assert.Equal(may, PodDeletion.IsAllowed(Durability.Volume, pod, []));
    }

    [Theory]
    [InlineData(false, "replica")]
    [InlineData(true, "replica", "master")]
    [InlineData(true, "replica", "promoted replica")]
    [InlineData(false, "replica", "empty master")]
    [InlineData(false, "replica", "unrelated master")]
    [InlineData(false, "replica", "unlinked replica that lags")]
    [InlineData(false, "replica", "loading", "silent", "stopped")]
    [InlineData(true, "master", "linked replica that lags")]
    [InlineData(false, "master", "unlinked replica that lags")]
    [InlineData(true, "saved master")]
    [InlineData(false, "master that saves slowly")]
    [InlineData(true, "master that saves slowly", "replica")]
    [InlineData(false, "large master")]
    [InlineData(true, "large master with an AOF")]
    [InlineData(true, "empty master")]
    [InlineData(true, "loading")]
    [InlineData(true, "stopped")]
    [InlineData(false, "silent", "master")]
    [InlineData(true, "zookeeper")]
    public void IsAllowed_PodWithAVolume_OnlyIfItsMemoryIsSavedOrCopied(bool may, string pod, params string[] others) =>
        Assert.Equal(may, IsAllowed(new PodData("a-0", IsEphemeral: false, WasReady: true, s_servers[pod]), others));

    [Theory]
    [InlineData(false, "saved master")]
    [InlineData(true, "saved master", "replica")]
    [InlineData(false, "loading")]
    [InlineData(true, "loading", "master")]
    [InlineData(false, "stopped", "replica")]
    [InlineData(false, "stopped", "empty master")]
    [InlineData(false, "stopped", "master of one half")]
    [InlineData(true, "stopped", "master of one half", "master of the other half")]
    [InlineData(false, "zookeeper")]
    [InlineData(true, "zookeeper", "zookeeper")]
    public void IsAllowed_EphemeralPod_OnlyIfOthersHaveItsData(bool may, string pod, params string[] others) =>
        Assert.Equal(may, IsAllowed(new PodData("a-0", IsEphemeral: true, WasReady: true, s_servers[pod]), others));

    [Theory]
    [InlineData(true, 1000)]
    [InlineData(false, 999)]
    public void IsAllowed_ReplicaWithTheSameOffset_IsOnlyACopyWithAllKeys(bool may, int keys)
    {
        var master = s_master with { Summary = new() { Keys = 1000 } };
        var replica = s_replica with { IsLinked = true, Summary = new() { Keys = keys } };
        var pod = new PodData("a-0", IsEphemeral: true, WasReady: true, master);

        Assert.Equal(may, PodDeletion.IsAllowed(Durability.Replicas, pod, [replica]));
    }

    /// <summary>A replica may have copied the data before it was ready.</summary>
    [Theory]
    [InlineData(true, "stopped")]
    [InlineData(false, "replica")]
    public void IsAllowed_NeverReady_OnlyItsMemoryCounts(bool may, string pod) =>
        Assert.Equal(may, IsAllowed(new PodData("a-0", IsEphemeral: true, WasReady: false, s_servers[pod])));

    [Theory]
    [InlineData(true, "master", true, true)]
    [InlineData(false, "master", true, false)]
    [InlineData(false, "silent", true, false)]
    [InlineData(true, "empty master", true, false)]
    [InlineData(false, "master", false, true)]
    [InlineData(true, "stopped", false, false)]
    public void IsAllowed_DeclaredToLoseItsData_NeedsConsentAndAReadyPod(
        bool may, string server, bool isReady, bool isLossAllowed)
    {
        var pod = new PodData("a-0", IsEphemeral: true, WasReady: true, s_servers[server])
        {
            IsReady = isReady,
            IsLossAllowed = isLossAllowed,
        };

        Assert.Equal(may, PodDeletion.IsAllowed(Durability.None, pod, []));
    }

    [Theory]
    [InlineData("aof_enabled:1\r\naof_last_write_status:ok", "", true)]
    [InlineData("aof_enabled:1\r\naof_last_write_status:err\r\nrdb_last_bgsave_status:ok", "60 1", false)]
    [InlineData("aof_enabled:0\r\nrdb_last_bgsave_status:ok", "60 1", true)]
    [InlineData("aof_enabled:0\r\nrdb_last_bgsave_status:err", "60 1", false)]
    [InlineData("aof_enabled:0\r\nrdb_last_bgsave_status:ok", "", false)]
    [InlineData("aof_enabled:1\r\naof_last_write_status:ok\r\naof_rewrite_in_progress:1\r\naof_base_size:0", "", false)]
    [InlineData("aof_enabled:1\r\naof_last_write_status:ok\r\naof_rewrite_in_progress:1\r\naof_base_size:88", "", true)]
    public void Of_Persistence_IsSavedOnlyIfItWorks(string fields, string save, bool isSaved) =>
        Assert.Equal(isSaved, Reported(fields, save != "").IsSaved);

    [Theory]
    [InlineData("", true)]
    [InlineData("db7:keys=1,expires=0", false)]
    [InlineData("number_of_libraries:1", false)]
    [InlineData("number_of_functions:1", false)]
    [InlineData("loading:1", false)]
    public void Of_KeysOfAnyDatabaseAndFunctions_AreData(string field, bool isEmpty) =>
        Assert.Equal(isEmpty, Reported(field).IsEmpty);

    [Fact]
    public void Of_MemberOfACluster_HasItsOwnSlots()
    {
        var self = $"{new string('a', 40)} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-99";

        Assert.Equal("0-99", $"{Reported("cluster_enabled:1", nodes: self).Slots}");
    }

    [Theory]
    [InlineData("empty master", null)]
    [InlineData("master", "the keys of a-1")]
    [InlineData("loading", "the keys of a-1")]
    [InlineData("stopped", "the keys of a-1")]
    [InlineData("silent", "the keys of a-1")]
    [InlineData(null, "the keys of a-1")]
    public void LossWithoutMove_OnlyAServerThatSaysItIsEmpty_LeavesWithoutConsent(string? server, string? loss)
    {
        PodData[] pods = server is null ? [] : [new("a-1", IsEphemeral: false, WasReady: true, s_servers[server])];

        Assert.Equal(loss, PodDeletion.LossWithoutMove("a", ["a-1"], pods)?.Loss);
    }

    private static RedisServer Reported(string fields, bool saves = false, string nodes = "") =>
        Assert.IsType<RedisServer>(From(new($"role:master\r\n{fields}", nodes, saves, 16)));

    private static bool IsAllowed(PodData pod, params string[] others) =>
        PodDeletion.IsAllowed(Durability.Replicas, pod, [.. others.Select(name => s_servers[name])]);
}
