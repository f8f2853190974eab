using System.Text.RegularExpressions;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public sealed class RestoreRoomTests
{
    private const long MiB = 1 << 20;

    /// <summary>A server of 100 MiB that was a little above its maxmemory, and has a TTL on a fifth of its keys.
    /// </summary>
    private static readonly BackupFile s_full = new("a", 1, "", 1000)
    {
        MaxMemory = 100 * MiB,
        UsedMemory = 103 * MiB,
        DataMemory = 102 * MiB,
        PersistentKeys = new Dictionary<int, long> { [0] = 800 },
    };

    [Theory]
    [InlineData(100, "noeviction", "fits")]
    [InlineData(100, "allkeys-lru", "fits")]
    [InlineData(99, "noeviction", "refused")]
    [InlineData(99, "allkeys-lru", "needs consent")]
    [InlineData(90, "volatile-lru", "needs consent")]
    [InlineData(70, "volatile-lru", "refused")]
    public void FullServer_FitsOnlyIntoTheSameSize_AndThePreviewAndTheJobAgree(int size, string policy, string outcome)
    {
        var request = new RestoreRequest { MaxMemory = size * MiB, Policy = policy };
        var master = Master(size * MiB, policy);

        var (preview, job) = (Room(request).CheckDeclared(), Room(request).Check(master, 102 * MiB, 1000));

        var code = Regex.Match($"{preview}", "change-[0-9a-f]+").Value;
        Assert.Equal(outcome, preview is null ? "fits" : code == "" ? "refused" : "needs consent");
        Assert.Equal(preview?.Code, job?.Code);
        Assert.Contains(code, $"{job}");
        foreach (var consent in new[] { code, "always" })
        {
            var allowed = Room(request with { AllowDataLoss = consent });
            Assert.Equal(outcome == "refused", allowed.CheckDeclared() is not null);
            Assert.Equal(outcome == "refused", allowed.Check(master, 102 * MiB, 1000) is not null);
        }
    }

    [Fact]
    public void Consent_IsForOneBackupAndOneSize()
    {
        var request = new RestoreRequest { MaxMemory = 50 * MiB, Policy = "allkeys-lru" };
        request = request with { AllowDataLoss = Regex.Match($"{Room(request).CheckDeclared()}", @"change-\w+").Value };

        Assert.Null(Room(request).CheckDeclared());
        Assert.Null(Room(request).CheckResult([Master(50 * MiB, "allkeys-lru")], evicted: 510));
        Assert.Equal("about 510 keys that allkeys-lru evicts", Room(request).ExpectedLoss());
        Assert.NotNull(Room(request, id: "another").CheckDeclared());
        Assert.NotNull(Room(request with { MaxMemory = 40 * MiB }).CheckDeclared());
    }

    [Fact]
    public void ServerThatWasFarAboveItsMaxMemory_IsRefused() =>
        Assert.NotNull(Room(new() { MaxMemory = 100 * MiB }, s_full with { DataMemory = 130 * MiB }).CheckDeclared());

    [Theory]
    [InlineData(60, "", "", true)]
    [InlineData(61, "", "", false)]
    [InlineData(61, "db0:keys=1", "", false)]
    [InlineData(60, "db0:keys=1", "a marker", true)]
    [InlineData(61, "db0:keys=1", "a marker", false)]
    public void Check_CountsWhatAServerHolds(int size, string keys, string mark, bool fits)
    {
        var master = Master(RestoreHeadroom.Raise(100 * MiB), "noeviction", 40, keys) with { Restore = mark };

        var room = Room(new() { MaxMemory = 100 * MiB }, s_full with { MaxMemory = 0 });

        Assert.Equal(fits, room.Check(master, size * MiB, 1000) is null);
    }

    [Theory]
    [InlineData(51, "", "allkeys-lru", "fits")]
    [InlineData(73, "", "allkeys-lru", "fits")]
    [InlineData(75, "a marker", "noeviction", "fits")]
    [InlineData(75, "", "allkeys-lru", "needs consent")]
    [InlineData(81, "a marker", "allkeys-lru", "needs consent")]
    [InlineData(81, "", "noeviction", "refused")]
    public void MasterWithKeys_MayOnlyBecomeAsFullAsTheOldOne(int used, string mark, string policy, string outcome)
    {
        var room = Room(new() { MaxMemory = 100 * MiB, Policy = policy, Scope = new() { Databases = [1] } });
        var master = Master(100 * MiB, policy, used, "db0:keys=1") with { Restore = mark };

        var refusal = room.Check(master, 30 * MiB, 300);

        Assert.Equal(outcome == "fits", refusal is null);
        Assert.Equal(outcome == "fits", room.WasAsFull(master, 30 * MiB));
        Assert.Equal(outcome == "needs consent", $"{refusal}".Contains("change-"));
    }

    [Theory]
    [InlineData("allkeys-lru", "db0:keys=9,expires=0", 14, true)]
    [InlineData("volatile-lru", "db0:keys=9,expires=1", 14, true)]
    [InlineData("allkeys-lru", "db0:keys=9,expires=0", 7, false)]
    [InlineData("volatile-lru", "db0:keys=9,expires=0", 14, false)]
    [InlineData("noeviction", "db0:keys=9,expires=0", 14, false)]
    [InlineData("allkeys-lru", "", 14, false)]
    public void Payload_ThatCouldEvictKeys_NeedsConsent(string policy, string keys, int size, bool isRefused)
    {
        var request = new RestoreRequest { MaxMemory = 40 * MiB, Policy = policy };
        var master = Master(40 * MiB, policy, 21, keys);
        var key = new LargeKey("album", "hash", size * MiB, size * MiB);

        var refusal = Room(request).CheckSurge(master, key.Memory, key);

        Assert.Equal(isRefused, refusal is not null);
        Assert.Equal(!isRefused, Room(request).MayTry(master, key.Bytes));
        var allowed = Room(request with { AllowDataLoss = Regex.Match($"{refusal}", @"change-\w+").Value });
        Assert.Null(allowed.CheckSurge(master, key.Memory, key));
        Assert.True(allowed.MayTry(master, key.Bytes));
    }

    [Theory]
    [InlineData("8.6.3", false)]
    [InlineData("8.8.0", true)]
    public void Check_CountsTheOverheadOfACluster(string version, bool fits)
    {
        var node = NodeTable.Parse($"{new string('a', 40)} 1.2.3.4:1@2 myself,master - 0 0 1 connected 0-5460\n").Self;
        var master = Master(100 * MiB, "noeviction", more: $"redis_version:{version}") with { Node = node };

        var room = Room(new() { MaxMemory = 100 * MiB }, s_full with { MaxMemory = 0 });

        Assert.Equal(fits, room.Check(master, 90 * MiB, 100_000) is null);
    }

    [Theory]
    [InlineData(200, "allkeys-lru", 199, 0, false)]
    [InlineData(200, "allkeys-lru", 199, 5, true)]
    [InlineData(200, "allkeys-lru", 201, 0, true)]
    [InlineData(200, "noeviction", 201, 0, false)]
    public void CheckResult_FailsForUnexpectedEvictions(int size, string policy, int used, int evicted, bool fails)
    {
        var request = new RestoreRequest { MaxMemory = size * MiB, Policy = policy };
        ServerReading[] masters = [Master(RestoreHeadroom.Raise(size * MiB), policy, used)];

        Assert.Equal(fails, Room(request).CheckResult(masters, evicted) is not null);
        Assert.Null(Room(request with { AllowDataLoss = "always" }).CheckResult(masters, evicted));
    }

    private static ServerReading Master(long maxMemory, string policy, int usedMiB = 1, string more = "") => new(
        new("a", "a", 1),
        $"maxmemory:{maxMemory}\nmaxmemory_policy:{policy}\nused_memory_startup:{MiB}\nused_memory:{usedMiB * MiB}\n"
        + more);

    private static RestoreRoom Room(RestoreRequest request, BackupFile? file = null, string id = "id") => new(
        new("shop/cache", BackupTopology.Standalone, [new("a", "a", 1)], "redis:8", "folder", new(Last: 1))
        {
            Restore = request,
        },
        id, [file ?? s_full]);
}
