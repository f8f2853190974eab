using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Rollout;

public sealed class DataRulesTests
{
    private const long Mi = 1 << 20;

    private static readonly DeclaredServers s_same = new()
    {
        Limit = 256 * Mi,
        MaxMemory = 160 * Mi,
        Persists = true,
        Version = ServerVersion.Parse("7.4"),
    };

    private static readonly DataSummary s_holds = new()
    {
        Version = s_same.Version,
        Keys = 1000,
        Bytes = 110 * Mi,
        MaxMemory = s_same.MaxMemory,
        Modules = ["search"],
    };

    [Theory]
    [InlineData(256, 160, "noeviction", null)]
    [InlineData(150, 120, "noeviction", null)]
    [InlineData(64, 40, "allkeys-lru", "Outage RI4803 q: q-0 holds 1,000 keys in 110.0 MiB. A server with 64.0")]
    [InlineData(150, 97, "noeviction", "Outage RI4803 q: q-0 holds 1,000 keys in 110.0 MiB. The new maxmemory is")]
    [InlineData(256, 55, "volatile-lru", "Outage RI4803 q: q-0 holds 1,000 keys in 110.0 MiB. The new maxmemory is")]
    [InlineData(256, 55, "allkeys-lru", "Loss RI4805 q: q-0 holds 1,000 keys in 110.0 MiB. The new maxmemory is "
        + "55.0 MiB, so allkeys-lru would evict about 500 keys.")]
    public void Of_OtherMemory_ComparesItWithTheData(long limit, long maxMemory, string policy, string? risk) =>
        Is(risk, s_same with { Limit = limit * Mi, MaxMemory = maxMemory * Mi, Policy = policy }, Server());

    [Theory]
    [InlineData(null, true)]
    [InlineData(30, false)]
    public void FindRisks_DefaultShareWithoutTheGuard_NamesThatCause(int? percent, bool namesGuard)
    {
        var declared = s_same with { Limit = 512 * Mi, MaxMemory = MemoryBudget.Create(512 * Mi, percent, false).Data };
        var server = Server(s_holds with { Bytes = 300 * Mi, MaxMemory = 330 * Mi });

        var risk = Assert.Single(DataRules.FindRisks("q", declared, [server]));

        Assert.Equal(namesGuard, $"{risk.Finding}".Contains("don't rely on the memory guard"));
    }

    [Theory]
    [InlineData(256, 150, false)]
    [InlineData(128, 20, false)]
    [InlineData(128, 150, true)]
    public void MustRewrite_LessMemoryThanTheFileOnceHeld_NamesTheServer(long limit, long peak, bool must) =>
        Assert.Equal(must, DataRules.MustRewrite(
            s_same with { Limit = limit * Mi }, [Server(s_holds with { Bytes = Mi, PeakBytes = peak * Mi })]).Any());

    /// <summary>After a failed SELECT, the commands that follow it in the file run in database 0.</summary>
    [Fact]
    public void MustRewrite_HistoryThatTheNewServerMayNotKnow_NamesTheServer()
    {
        RunningServer[] servers = [Server(s_holds with { Databases = 16 })];

        Assert.Single(DataRules.MustRewrite(s_same with { Databases = 4 }, servers));
        Assert.Single(DataRules.MustRewrite(s_same with { Modules = [] }, servers));
        Assert.Single(DataRules.MustRewrite(s_same with { Version = ServerVersion.Parse("7.2") }, servers));
        Assert.Empty(DataRules.MustRewrite(s_same with { Version = ServerVersion.Parse("8.8") }, servers));
    }

    [Theory]
    [InlineData(true, false, "RI4801 RI4803")]
    [InlineData(false, true, "RI4801 RI4817")]
    [InlineData(false, false, "RI4801")]
    public void Of_LessMemoryWithoutPersistence_CountsTheFilesThatStay(bool isSaved, bool hasSnapshot, string codes)
    {
        var server = Server(s_holds with { HasSnapshot = hasSnapshot, PeakBytes = 120 * Mi }, isSaved: isSaved);

        var risks = DataRules.FindRisks("q", s_same with { Persists = false, MaxMemory = 50 * Mi }, [server]);

        Assert.Equal(codes, string.Join(' ', risks.Select(risk => risk.Finding.Code)));
    }

    [Theory]
    [InlineData(-1, false, false)]
    [InlineData(59, false, false)]
    [InlineData(61, false, true)]
    [InlineData(61, true, false)]
    public void MustRewrite_OnlySnapshots_NamesASlowServerWithoutReplicas(int seconds, bool hasReplicas, bool must)
    {
        var info = $"role:master\r\ndb0:keys=1\r\nrdb_last_bgsave_status:ok\r\nrdb_last_bgsave_time_sec:{seconds}";
        var server = With(ServerData.From(new ServerReport(info, "", SavesSnapshots: true, 16)));
        server = server with { Pod = server.Pod with { GracePeriod = TimeSpan.FromSeconds(120) } };

        Assert.Equal(must, DataRules.MustRewrite(s_same with { HasReplicas = hasReplicas }, [server]).Any());
    }

    [Fact]
    public void Of_PersistenceIsSwitchedOn_SavesTheKeysFirst()
    {
        var unsaved =
            With(new ServerData.RedisServer("", 0) { Summary = s_holds }) with { Durability = Durability.None };

        Is(null, s_same, unsaved);
        Assert.Equal(["q-0"], DataRules.MustRewrite(s_same, [unsaved]));
    }

    [Theory]
    [InlineData(600, true, true, null)]
    [InlineData(400, true, true, "Doubt RI4815 q: The files of q-0 can take up to 504.0 MiB, and sizeLimit is 400.0")]
    [InlineData(400, false, true, null)]
    [InlineData(100, false, true, "Doubt RI4815")]
    [InlineData(450, true, true, null)]
    [InlineData(450, true, false, "Doubt RI4815")]
    public void Of_FolderOf450_IsComparedWithTheFilesIfEitherChanges(
        long limit, bool persists, bool isSaved, string? risk) => Is(
        risk, s_same with { HasReplicas = true, Persists = persists, Folder = limit * Mi },
        Server(isSaved: isSaved) with { Durability = Durability.Replicas, Folder = 450 * Mi });

    [Fact]
    public void CommittedMemory_BacklogThatIsNotFullYet_CountsItsRest() => Assert.Equal(170, InfoText.Parse(
        "used_memory:100\nrepl_backlog_active:1\nrepl_backlog_size:80\nrepl_backlog_histlen:10").CommittedMemory);

    [Theory]
    [InlineData(64, "9.1 MiB")]
    [InlineData(512, "179.8 MiB")]
    [InlineData(4096, "1.5 GiB")]
    public void MemoryBudget_SizesOfTheDocumentation_LeaveRoomForACopyAndForTheLargestKey(long limit, string data)
    {
        var budget = MemoryBudget.Create(limit * Mi, reliesOnGuard: false);

        Assert.Equal(data, Amounts.Bytes(budget.Data));
        Assert.True((2 * budget.Data) + budget.Clients + budget.Replication + MemoryBudget.Reserve < limit * Mi);
        Assert.True(MemoryBudget.LargestKey(budget.Data) < budget.Clients);
    }

    [Theory]
    [InlineData(384, "172.8 MiB")]
    [InlineData(512, "230.4 MiB")]
    [InlineData(4096, "1.8 GiB")]
    public void MemoryBudget_WithTheGuard_LeavesRoomForBuffersAndForTheLargestKey(long limit, string data)
    {
        var budget = MemoryBudget.Create(limit * Mi);
        var room = (limit * Mi) - MemoryBudget.Reserve - budget.Data;

        Assert.Equal(data, Amounts.Bytes(budget.Data));
        Assert.InRange(budget.Clients + budget.Replication, 0, room);
        Assert.InRange(budget.LargestString, 0, room);
        Assert.InRange(MemoryBudget.LargestKey(budget.Data), 0, Math.Min(room / 3, budget.Clients));
    }

    [Fact]
    public void MemoryBudget_ThatCannotRelyOnTheGuard_ReservesTheWorstCase_UnlessTheShareIsDeclared()
    {
        Assert.Equal(MemoryBudget.SafeData(256 * Mi), MemoryBudget.Create(256 * Mi).Data);
        Assert.Equal(MemoryBudget.SafeData(512 * Mi), MemoryBudget.Create(512 * Mi, reliesOnGuard: false).Data);
        Assert.Equal(MemoryBudget.Create(512 * Mi, 60), MemoryBudget.Create(512 * Mi, 60, reliesOnGuard: false));
    }

    [Fact]
    public void Of_FullServerWithTheSameMemory_MayRestart() =>
        Is(null, s_same, Server(s_holds with { Bytes = 161 * Mi }));

    [Theory]
    [InlineData("16mb", null)]
    [InlineData("105M", "Loss RI4805")]
    [InlineData("'1GB'", "Outage RI4803")]
    public void Of_LargerBacklog_TakesMemoryFromTheData(string backlog, string? risk) => Is(
        risk, s_same with { HasReplicas = true, Policy = "allkeys-lru", Backlog = ConfigText.AmountOf(backlog) },
        Server());

    [Fact]
    public void Of_FewerShardsAndLessMemory_CountsTheKeysThatWillMove() => Is(
        "Outage RI4803 q: Each remaining shard would hold about 146.7 MiB",
        s_same with { Masters = 3, MaxMemory = 120 * Mi },
        Server(), Server(), Server(), Server() with { Restarts = false });

    [Theory]
    [InlineData("7.2.4", "7.0", false)]
    [InlineData("7.2.4", "8.8", true)]
    [InlineData("8.2.1", "7.4", true)]
    [InlineData("8.8.0", "8.6", false)]
    [InlineData("8.10.0", "8.8", false)]
    [InlineData("7.2.4", "valkey 9.1", true)]
    [InlineData("7.4.2", "valkey 9.1", false)]
    [InlineData("valkey 8.1.0", "7.2", true)]
    [InlineData("valkey 9.1.0", "8.8", false)]
    [InlineData("valkey 9.0.0", "valkey 8.1", false)]
    public void Of_OtherVersion_MustReadTheFiles(string runs, string declared, bool canRead) => Is(
        canRead ? null : "Outage RI4807", s_same with { Version = ServerVersion.Parse(declared) },
        Server(s_holds with { Version = ServerVersion.Parse(runs) }));

    [Theory]
    [InlineData("7.2", "valkey 8.1", "Redis 7.2 becomes Valkey 8.1, with its keys")]
    [InlineData("7.2", "valkey 9.1", "Redis 7.2 becomes Valkey 9.1, with its keys. That can't be rolled back: "
        + "Redis 7.2 can't read the new files")]
    [InlineData("7.4", "8.2", null)]
    [InlineData("7.4", "valkey 9.1", null)]
    public void Conversion_OtherVersion_SaysWhetherThereIsAWayBack(string runs, string declared, string? text) =>
        Assert.Equal(text, DataRules.Conversion(
            s_same with { Version = ServerVersion.Parse(declared) },
            [Server(s_holds with { Version = ServerVersion.Parse(runs) })]));

    [Fact]
    public void Of_UpgradeThatOnlyReachedAReplica_CanBeRolledBack() => Is(
        null, s_same with { HasReplicas = true },
        Server(), Server(s_holds with { Version = ServerVersion.Parse("8.8") }, isMaster: false));

    [Theory]
    [InlineData("docker.io/library/redis:8.8.2", "Redis 8.8")]
    [InlineData("registry.example:5000/valkey/valkey:9.1-alpine@sha256:00", "Valkey 9.1")]
    [InlineData("redis:8", null)]
    [InlineData("example.com/our-redis:1.4", null)]
    public void OfImage_Name_TellsTheVersionOrNothing(string image, string? version) =>
        Assert.Equal(version, ServerVersion.OfImage(image)?.ToString());

    [Fact]
    public void Of_FewerDatabasesOrModules_IsRefused()
    {
        Is("Outage RI4808", s_same with { Databases = 5 }, Server(s_holds with { LastDatabase = 5 }));
        Is(null, s_same with { Databases = 6, Modules = ["search", "bf"] }, Server(s_holds with { LastDatabase = 5 }));
        Is("Doubt RI4809 q: The servers have the modules search", s_same with { Modules = [] }, Server());
    }

    [Theory]
    [InlineData(Durability.None, false, false, false, "Loss RI4801 q: q-0 must restart, and 1,000 keys (110.0 MiB)")]
    [InlineData(Durability.None, false, true, false, "Outage RI4801")]
    [InlineData(Durability.None, true, true, false, null)]
    [InlineData(Durability.Volume, false, true, false, "Outage RI4801")]
    [InlineData(Durability.Volume, true, false, false, "Loss RI4801")]
    [InlineData(Durability.Replicas, false, false, false, "Loss RI4801")]
    [InlineData(Durability.Replicas, false, false, true, null)]
    [InlineData(Durability.None, false, false, true, "Outage RI4802")]
    public void Of_Restart_LosesKeysThatNeitherFilesNorReplicasHave(
        Durability now, bool isSaved, bool isOnVolume, bool hasReplicas, string? risk) => Is(
        risk, s_same with { Persists = isOnVolume, HasReplicas = hasReplicas },
        Server(isSaved: isSaved) with { Durability = now });

    [Theory]
    [InlineData(false, false, "Outage RI4801")]
    [InlineData(true, false, "Loss RI4801")]
    [InlineData(false, true, "Loss RI4801")]
    public void FindRisks_UnreadyCache_OffersNoCodeThatTheRolloutWouldIgnore(
        bool isLoading, bool isDeployment, string risk) => Is(
        risk, s_same with { Persists = false, IsDeployment = isDeployment },
        With(new ServerData.RedisServer("", 0) { IsLoading = isLoading }, isReady: false));

    [Fact]
    public void Of_EmptyOrStoppedServerWithoutAVolume_LosesNothing() => Is(
        null, s_same with { Persists = false },
        With(new ServerData.Stopped()), With(new ServerData.RedisServer("", 0) { IsEmpty = true }));

    [Fact]
    public void Of_UnreachableServer_IsUnknown_AndOnlyRefusedIfKeysCouldBeLost()
    {
        var silent = With(new ServerData.Unreachable("no answer"));

        Assert.Equal([("q-0", "no answer")], DataRules.Unasked([silent]));
        Is(null, s_same with { MaxMemory = Mi }, silent);
        Is("Outage RI4806", s_same with { MaxMemory = Mi, Policy = "allkeys-lru" }, silent);
        Is("Loss RI4806", s_same with { MaxMemory = Mi, Policy = "allkeys-lru" }, With(new ServerData.Stopped()));
        Is("Loss RI4801 q: q-0 must restart, and all data", s_same with { Persists = false }, silent);
    }

    [Fact]
    public void Refusal_Code_AllowsOnlyThisRiskOfThisChange()
    {
        var loss = Assert.Single(DataRules.FindRisks("q", s_same with { Persists = false }, [Server()]));
        var doubt = Assert.Single(DataRules.FindRisks("q", s_same with { Modules = [] }, [Server()]));
        var change = Consent.Next("", ["b"]);
        var again = Consent.Next(Consent.Next(change, ["a"]), ["b"]);
        var code = new Consent("", change).Refusal(loss)!.Remedy.Split(' ').Single(word => word.StartsWith("change-"));

        Assert.Null(new Consent($"change-00000000, {code}", change).Refusal(loss));
        Assert.NotNull(new Consent(code, again).Refusal(loss));
        Assert.NotNull(new Consent(code, change).Refusal(doubt));
        Assert.Null(new Consent("always", again).Refusal(loss));
        Assert.NotNull(new Consent("always", change).Refusal(doubt));
        Assert.NotNull(new Consent($"always,{code}", change).Refusal(loss with { Kind = RiskKind.Outage }));
        Assert.Equal(["always", "true"], Consent.Invalid(["always", "true", code]));
    }

    [Fact]
    public void Holdings_Info_HasWhatTheRulesNeed()
    {
        var holds = DataSummary.From(new(
            "redis_version:7.2.4\r\nvalkey_version:9.1.0\r\nused_memory:1000\r\nmem_aof_buffer:100\r\n"
            + "mem_clients_normal:50\r\nmaxmemory:5000\r\nmodule:name=lua,ver=1\r\nmodule:name=bf,ver=2\r\n"
            + "db0:keys=3,expires=1\r\ndb12:keys=4,expires=2\r\n", "", false, 16));

        Assert.Equal(
            ("Valkey 9.1", 7, 3, 850, 5000, 12, "lua bf"),
            ($"{holds.Version}", holds.Keys, holds.ExpiringKeys, holds.Bytes, holds.MaxMemory, holds.LastDatabase,
                string.Join(' ', holds.Modules)));
    }

    [Theory]
    [InlineData(89, "noeviction", 0, null)]
    [InlineData(90, "noeviction", 0, "RI6065")]
    [InlineData(99, "noeviction", 0, "RI6064")]
    [InlineData(101, "volatile-lru", 0, "RI6064")]
    [InlineData(101, "volatile-lru", 5, null)]
    [InlineData(101, "allkeys-lru", 0, null)]
    public void FullMemory_Master_IsReportedUnlessItCanEvict(int used, string policy, int expiring, string? code) =>
        Assert.Equal(code, FullMemory.Check("q-0", InfoText.Parse(
            $"role:master\nused_memory:{used}\nmaxmemory:100\nmaxmemory_policy:{policy}\n"
            + $"db0:keys=9,expires={expiring}"))?.Code);

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, true)]
    public void FullMemory_Advice_OnlyNamesShardsInACluster(int clusterEnabled, bool namesShards)
    {
        var info = InfoText.Parse(
            $"cluster_enabled:{clusterEnabled}\nrole:master\nused_memory:99\nmaxmemory:100\n"
            + "maxmemory_policy:noeviction");

        Assert.Equal(namesShards, FullMemory.Check("q-0", info)!.Remedy.Contains("shards", StringComparison.Ordinal));
    }

    private static void Is(string? risk, DeclaredServers declared, params RunningServer[] servers)
    {
        var found = DataRules.FindRisks("q", declared, servers).Select(one => $"{one.Kind} {one.Finding}");
        if (risk is null)
            Assert.Empty(found);
        else
            Assert.StartsWith(risk, Assert.Single(found));
    }

    private static RunningServer Server(DataSummary? holds = null, bool isMaster = true, bool isSaved = true) =>
        With(new ServerData.RedisServer("", 0)
        {
            Summary = holds ?? s_holds,
            IsMaster = isMaster,
            IsSaved = isSaved,
            WritesAof = true,
        });

    private static RunningServer With(ServerData data, bool isReady = true) => new(
        new PodData("q-0", IsEphemeral: false, WasReady: true, data) { IsReady = isReady },
        Durability.Volume, 256 * Mi, 160 * Mi);
}
