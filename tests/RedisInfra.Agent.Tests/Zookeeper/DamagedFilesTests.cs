using RedisInfra.Agent.Tests.Zookeeper.Planning;
using RedisInfra.Agent.Zookeeper.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Agent.Tests.Zookeeper;

public sealed class DamagedFilesTests
{
    private const string CurrentEpoch = "/data/version-2/currentEpoch";

    [Fact]
    public void Start_DamagedFiles_WaitsForALeaderAndThenStartsEmptyWithoutAVote()
    {
        using var pod = new DamagedPod(size: 3);
        pod.Put(CurrentEpoch, "0");
        pod.Run();
        Assert.True(pod.IsAtGate);
        Assert.Equal("currentEpoch is 0, but the data is from epoch 2", pod.Status.Damage);
        Assert.Null(pod.Files.ListFoldersSetAside());

        pod.OthersServe = true;
        pod.Run();

        Assert.False(pod.IsAtGate);
        Assert.True(pod.Status is { Damage: null, ReadableZxid: null });
        Assert.Equal(AgentOutcome.Done, pod.Repair(discard: false).Outcome);
        Assert.Equal(new SavedState(1, HasData: false, SampleFiles.ServerList(3)), pod.Files.Read(1));
        Assert.False(File.Exists(pod.PathOf("/log/initialize")));
        Assert.Single(Directory.GetFiles(pod.PathOf("/log"), "log.200000001", SearchOption.AllDirectories));
        Assert.Contains("/data/version-2.damaged-", pod.Files.ListFoldersSetAside());
        Assert.Contains(pod.Decisions, line => line.StartsWith("set-aside: currentEpoch", StringComparison.Ordinal));
    }

    [Fact]
    public void Start_InterruptedBetweenTheVolumes_NeverStartsWithHalfOfTheFiles()
    {
        using var pod = new DamagedPod(size: 3);
        pod.Put(DamagedPod.LogFile, "garbage");
        pod.Run();
        // The transaction logs can't be renamed to a folder that exists.
        foreach (var second in Enumerable.Range(0, 2))
            pod.Put($"/log/version-2.damaged-{pod.Time.ToUnixTimeSeconds() + second}/file", "");

        pod.OthersServe = true;
        pod.Run();

        Assert.False(pod.IsAtGate);
        Assert.False(pod.Files.Read(1).HasData);
        Assert.Contains("/log/version-2.alone-", pod.Files.ListFoldersSetAside());
    }

    [Fact]
    public void Start_DamagedAgainAndAgain_WaitsUntilTheUserDiscardsTheFiles()
    {
        using var pod = new DamagedPod(size: 3) { OthersServe = true };
        for (var earlier = 0; earlier <= DamagePlanner.MaxDamagedCopies; earlier++)
        {
            pod.PutIntactData();
            pod.Put(CurrentEpoch, "");
            pod.IsAtGate = true;
            pod.Run();
            Assert.Equal(earlier == DamagePlanner.MaxDamagedCopies, pod.IsAtGate);
        }

        Assert.Equal(AgentOutcome.Refused, pod.Repair(discard: false).Outcome);
        Assert.Equal(AgentOutcome.Done, pod.Repair(discard: true).Outcome);
        Assert.False(pod.IsAtGate);
    }

    [Fact]
    public void Start_ServerKeepsEndingWithIntactFiles_SetsNothingAside()
    {
        using var pod = new DamagedPod(size: 3) { OthersServe = true };
        for (var start = 0; start < 5; start++)
        {
            pod.IsAtGate = true;
            pod.Run();
        }

        Assert.True(pod.Status is { FailedToLoad: true, Damage: null });
        Assert.Equal(AgentOutcome.Refused, pod.Repair(discard: true).Outcome);
        Assert.Null(pod.Files.ListFoldersSetAside());
    }

    [Fact]
    public void Start_FileCannotBeOpened_IsNeitherDamagedNorChecked()
    {
        using var pod = new DamagedPod(size: 3) { OthersServe = true };
        File.Delete(pod.PathOf(CurrentEpoch));
        Directory.CreateDirectory(pod.PathOf(CurrentEpoch));

        pod.Run();

        Assert.True(pod.IsAtGate);
        Assert.True(pod.Status is { Damage: null, CheckObstacle: not null });
        Assert.Null(pod.Files.ListFoldersSetAside());
    }

    [Theory]
    [InlineData(CurrentEpoch)]
    [InlineData("/data/version-2/acceptedEpoch")]
    [InlineData("/data/conf/zoo.cfg")]
    [InlineData("/data/conf/zoo.cfg.dynamic.5")]
    public void Repair_OnlyServerWithADamagedSmallFile_KeepsAllData(string path)
    {
        using var pod = new DamagedPod(size: 1);
        pod.Put(path, "\0\0\0");
        pod.Run();
        Assert.True(pod.IsAtGate);

        Assert.Equal(AgentOutcome.Done, pod.Repair(discard: false).Outcome);

        Assert.False(pod.IsAtGate);
        Assert.Equal(SampleFiles.ServerList(1), pod.Files.Read(1).Servers);
        Assert.Equal(SampleFiles.Log(1, 2, 3), File.ReadAllBytes(pod.PathOf(DamagedPod.LogFile)));
    }

    [Fact]
    public void Repair_OnlyServerWithADamagedLog_KeepsACopyAndWhatIsBeforeTheDamage()
    {
        const int IntactBytes = SampleFiles.HeaderBytes + SampleFiles.TransactionBytes;
        var damaged = SampleFiles.Log(1, 2, 3);
        damaged[IntactBytes + 14] ^= 1;
        using var pod = new DamagedPod(size: 1);
        pod.Put(DamagedPod.LogFile, damaged);
        pod.Run();
        Assert.Equal(0x200000001, pod.Status.ReadableZxid);

        Assert.Equal(AgentOutcome.Done, pod.Repair(discard: false).Outcome);

        Assert.False(pod.IsAtGate);
        Assert.Equal(damaged[..IntactBytes], File.ReadAllBytes(pod.PathOf(DamagedPod.LogFile)));
        var copy = Assert.Single(Directory.GetDirectories(pod.PathOf("/log"), "damaged-*"));
        Assert.Equal(damaged, File.ReadAllBytes($"{copy}/log.200000001"));
    }

    [Fact]
    public void Repair_DiscardWithoutALeader_TheServerWaitsEmpty()
    {
        using var pod = new DamagedPod(size: 3);
        pod.Put(DamagedPod.LogFile, "garbage");
        pod.Run();
        // The other servers are intact, so this server would copy their data.
        Assert.Equal(AgentOutcome.Done, pod.Repair(discard: false).Outcome);
        Assert.Null(pod.Files.ListFoldersSetAside());

        Assert.Equal(AgentOutcome.Done, pod.Repair(discard: true).Outcome);

        Assert.True(pod.IsAtGate);
        Assert.Null(pod.Status.Damage);
        Assert.False(pod.Files.Read(1).HasData);
    }
}
