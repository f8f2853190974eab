using RedisInfra.Agent.Zookeeper.Planning;
using static RedisInfra.Agent.Tests.Zookeeper.Planning.SampleFiles;

namespace RedisInfra.Agent.Tests.Zookeeper.Planning;

/// <summary>The expectations are from experiments with ZooKeeper 3.9.3 on files with the same changes.</summary>
public sealed class DamageFinderTests
{
    private const string OldSnapshot = "snapshot.0", NewSnapshot = "snapshot.200000004";
    private const string OldLog = "log.200000001", MiddleLog = "log.200000004", NewLog = "log.200000007";
    private const int SecondTransaction = HeaderBytes + TransactionBytes;

    private readonly Dictionary<string, byte[]> _files = new()
    {
        [OldSnapshot] = Snapshot(),
        [NewSnapshot] = Snapshot(),
        [OldLog] = Log(1, 2, 3),
        [MiddleLog] = Log(4, 5, 6),
        [NewLog] = Log(7, 8, 9),
    };

    private StoredFiles Stored => new([.. _files.Keys], name => new MemoryStream(_files[name]), ServerList(3))
    {
        CurrentEpoch = "2",
        AcceptedEpoch = "2",
    };

    [Theory]
    [InlineData("2", "2", null)]
    [InlineData("2\n", "3", null)]
    [InlineData(null, null, null)]
    [InlineData("9", "9", null)]
    [InlineData("0", "2", "currentEpoch is 0, but the data is from epoch 2")]
    [InlineData("", "2", "the file currentEpoch has no valid number")]
    [InlineData("2", "x", "the file acceptedEpoch has no valid number")]
    [InlineData("2", "99999999999", "the file acceptedEpoch has no valid number")]
    [InlineData("2", "0", "acceptedEpoch is 0, which is less than currentEpoch, 2")]
    [InlineData("9", "2", "acceptedEpoch is 2, which is less than currentEpoch, 9")]
    [InlineData("3", null, "acceptedEpoch is 2, which is less than currentEpoch, 3")]
    public void Find_Epochs_AreDamagedIfZookeeperRefusesThem(string? current, string? accepted, string? text)
    {
        var damage = DamageFinder.Find(Stored with { CurrentEpoch = current, AcceptedEpoch = accepted });

        Assert.Equal(text, damage?.Text);
        Assert.True(damage is null or { Epoch: 2, LosesWrites: false, Truncation: null });
    }

    [Fact]
    public void Find_CrashWhileTheEpochWasReplaced_IsNoDamage() =>
        Assert.Null(DamageFinder.Find(Stored with { CurrentEpoch = "1", PendingEpoch = "2" }));

    [Theory]
    [InlineData(NewSnapshot, 0)]
    [InlineData(NewSnapshot, 300)]
    [InlineData(NewLog, 0)]
    [InlineData(NewLog, HeaderBytes)]
    [InlineData(NewLog, SecondTransaction + 5)]
    [InlineData(NewLog, SecondTransaction + 30)]
    public void Find_WhatACrashOrAFullDiskLeaves_IsNoDamage(string name, int length)
    {
        _files[name] = _files[name][..length];

        Assert.Null(DamageFinder.Find(Stored));
    }

    [Fact]
    public void Find_TransactionThatEndsInZeros_IsNoDamage()
    {
        _files[NewLog].AsSpan(SecondTransaction + 20).Clear();

        Assert.Null(DamageFinder.Find(Stored));
    }

    [Fact]
    public void Find_ServerWasStoppedDuringItsFirstCopy_IsNoDamage()
    {
        _files.Clear();
        _files[NewSnapshot] = Snapshot()[..300];

        Assert.Null(DamageFinder.Find(Stored with { CurrentEpoch = "-1" }));
        Assert.True(DamageFinder.Find(Stored) is { LacksSnapshot: true });
    }

    [Theory]
    [InlineData(OldSnapshot)]
    [InlineData(NewSnapshot)]
    [InlineData(OldLog)]
    public void Find_WrongByteInAFileThatIsNotNeeded_IsNoDamage(string name)
    {
        _files[name][40] ^= 1;

        Assert.Null(DamageFinder.Find(Stored));
    }

    [Theory]
    [InlineData(SecondTransaction + 14)]
    [InlineData(SecondTransaction + 8)]
    public void Find_WrongByteInATransaction_ARepairCutsTheLogThere(int position)
    {
        _files[MiddleLog][position] ^= 0x70;

        var damage = DamageFinder.Find(Stored)!;

        Assert.Equal($"the transaction log {MiddleLog} can't be read from byte {SecondTransaction} on", damage.Text);
        Assert.Equal((MiddleLog, SecondTransaction), damage.Truncation);
        Assert.Equal(["currentEpoch.tmp", "currentEpoch", NewLog], damage.Removals);
        Assert.True(damage.LosesWrites);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    [InlineData(5000)]
    public void Find_LogWithoutAHeader_ARepairRemovesItAndTheLaterLogs(int length)
    {
        _files[MiddleLog] = new byte[length];

        var damage = DamageFinder.Find(Stored)!;

        Assert.Null(damage.Truncation);
        Assert.Equal([NewLog, MiddleLog], damage.Removals.TakeLast(2));
    }

    /// <summary>ZooKeeper starts with these files, and serves clients without the missing writes.</summary>
    [Theory]
    [InlineData(true, "the transactions between 0x200000004 and 0x200000007 are missing")]
    [InlineData(false, "the transactions between 0x200000005 and 0x200000007 are missing")]
    public void Find_GapBetweenLogs_IsDamage(bool isMissing, string text)
    {
        _files[MiddleLog] = Log(4, 5);
        if (isMissing)
            _files.Remove(MiddleLog);

        Assert.Equal(text, DamageFinder.Find(Stored)?.Text);
    }

    [Fact]
    public void Find_DamagedSnapshotHadWhatNoLogHas_IsDamage()
    {
        _files[OldLog] = Log(1, 2, 5, 6);
        _files.Remove(MiddleLog);
        Assert.Null(DamageFinder.Find(Stored));

        _files[NewSnapshot][40] ^= 1;

        Assert.Equal((OldLog, SecondTransaction + TransactionBytes), DamageFinder.Find(Stored)?.Truncation);
    }

    [Fact]
    public void Find_NoSnapshotCanBeRead_KnowsTheEpochOfTheLogs()
    {
        _files.Remove(OldSnapshot);
        _files[NewSnapshot] = [];

        Assert.True(DamageFinder.Find(Stored with { CurrentEpoch = null }) is { LacksSnapshot: true, Epoch: 2 });
    }

    [Fact]
    public void Find_CompressedSnapshot_IsTrusted()
    {
        _files.Remove(OldSnapshot);
        _files.Remove(NewSnapshot);
        _files[$"{NewSnapshot}.gz"] = [1, 2, 3];

        Assert.Null(DamageFinder.Find(Stored));
    }

    [Theory]
    [InlineData("")]
    [InlineData("server.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nxx")]
    [InlineData("server.1=zk-0.zk:28x8:3888:participant;0.0.0.0:2181")]
    [InlineData("server.1=zk-0.zk:2888:3888:partic")]
    public void Find_ListOfServersThatZookeeperRefuses_IsDamage(string servers) =>
        Assert.True(DamageFinder.Find(Stored with { Servers = servers }) is { LacksServers: true, LosesWrites: false });

    [Fact]
    public void Find_FileCannotBeOpened_SaysNothingAboutDamage() =>
        Assert.Throws<IOException>(() => DamageFinder.Find(Stored with { Open = _ => throw new IOException("stale") }));
}
