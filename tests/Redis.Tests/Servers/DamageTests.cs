using System.Buffers.Binary;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Files;

namespace Redis.Tests.Servers;

/// <summary>Files that a server can't load, and files that a killed one has left.</summary>
[Trait("Category", "Default")]
public sealed class DamageTests : AgentTest
{
    private string Snapshot => $"{Pod.Store}/dump.rdb";

    private string Commands => $"{Pod.Store}/appendonlydir/appendonly.aof.1.incr.aof";

    [Fact]
    public async Task ZerosThatAFullDiskOrAPowerFailureHasLeftInTheAof_AreRemoved_AndNoKeyIsLost()
    {
        await FillAsync(new());
        var intact = File.ReadAllText(Commands);
        var zeros = new string('\0', 2771);
        var twice = intact.Insert(intact.LastIndexOf('*'), zeros).Insert(intact.IndexOf('*', intact.Length / 2), zeros);
        File.WriteAllText(Commands, twice + zeros);

        await FailToLoadAsync(new());

        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Equal("100", await AskAsync("DBSIZE"));
    }

    [Fact]
    public async Task DamagedLog_WaitsForRepair_AndKeepsWhatCanBeRead()
    {
        await FillAsync(new());
        var damaged = Damage(Commands);

        await FailToLoadAsync(new());

        await Pod.UntilLoggedAsync("bytes of appendonly.aof.1.incr.aof can't be read", Deadline);
        await Pod.StartAgentAsync(Deadline);
        await Pod.UntilAsync(async () => (await StatusAsync()).Damage is not null, Deadline);
        Assert.Equal(AgentOutcome.NoServer, (await CallAsync(new AgentCall.Describe())).Outcome);
        Assert.Equal(AgentOutcome.Done, (await CallAsync(new AgentCall.Repair(Discard: false))).Outcome);
        await Pod.UntilReadyAsync(true, Deadline);
        Assert.InRange(int.Parse(await AskAsync("DBSIZE")), 40, 60);
        var copy = Assert.Single(Directory.GetDirectories(Pod.Store, "damaged-*"));
        Assert.Equal(damaged, File.ReadAllBytes(Commands.Replace(Pod.Store, copy)));
        Assert.Equal(AgentOutcome.Refused, (await CallAsync(new AgentCall.Repair(Discard: true))).Outcome);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task DamagedSnapshot_IsOnlyDiscardedOrReplacedByHand(bool isDiscarded)
    {
        await FillAsync(RedisPersistence.Rdb());
        var backup = File.ReadAllBytes(Snapshot);
        var damaged = Damage(Snapshot);
        await FailToLoadAsync(RedisPersistence.Rdb());
        await Pod.UntilLoggedAsync("the snapshot can't be read", Deadline);

        Assert.EndsWith("--discard cache-0", (await CallAsync(new AgentCall.Repair(Discard: false))).Message);
        Assert.Equal(damaged, File.ReadAllBytes(Snapshot));
        if (isDiscarded)
            await CallAsync(new AgentCall.Repair(Discard: true));
        else
            File.WriteAllBytes(Snapshot, backup);

        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Equal(isDiscarded ? "0" : "100", await AskAsync("DBSIZE"));
        Assert.Equal(isDiscarded ? 1 : 0, Directory.GetDirectories(Pod.Store, "damaged-*").Length);
    }

    [Fact]
    public async Task LogWithoutItsManifest_IsNotOverwritten()
    {
        var manifest = $"{Pod.Store}/appendonlydir/appendonly.aof.manifest";
        await FillAsync(RedisPersistence.Aof());
        File.Move(manifest, Pod.PathOf("/manifest"));

        await Pod.CreateAsync(RedisPersistence.Aof(), Deadline);

        await Pod.UntilLoggedAsync("the manifest of the append-only file is missing", Deadline);
        File.Move(Pod.PathOf("/manifest"), manifest);
        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Equal("100", await AskAsync("DBSIZE"));
    }

    [Fact]
    public async Task EmptySnapshot_IsDamaged()
    {
        File.WriteAllBytes(Snapshot, []);

        await FailToLoadAsync(RedisPersistence.Rdb());

        await Pod.UntilLoggedAsync("the snapshot can't be read", Deadline);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task LogThatWasSwitchedOffByHand_DoesNotReplaceANewerSnapshot(bool isLogDeclared)
    {
        await StartAsync(RedisPersistence.Both());
        await AskAsync("SET", "key", "old");
        await AskAsync("CONFIG", "SET", "appendonly", "no");
        await Pod.UntilAsync(() => Task.FromResult(File.Exists($"{Pod.Store}/redisinfra-log-ended")), Deadline);
        await AskAsync("SET", "key", "new");
        await Pod.StopAsync(Deadline);

        await StartAsync(isLogDeclared ? RedisPersistence.Both() : RedisPersistence.Rdb());

        Assert.Equal("new", await AskAsync("GET", "key"));
        await AskAsync("SET", "key", "newest");
        await Pod.StopAsync(Deadline);
        await StartAsync();
        Assert.Equal("newest", await AskAsync("GET", "key"));
        Assert.Single(Directory.GetDirectories(Pod.Store, "outdated-*"));
    }

    [Fact]
    public async Task FilesOfANewerVersion_AreNotCalledDamaged()
    {
        await FillAsync(RedisPersistence.Rdb());
        var newer = File.ReadAllBytes(Snapshot);
        "REDIS0079"u8.CopyTo(newer);
        BinaryPrimitives.WriteUInt64LittleEndian(newer.AsSpan(^8), SnapshotFormat.Checksum(newer.AsSpan(..^8)));
        File.WriteAllBytes(Snapshot, newer);

        await FailToLoadAsync(RedisPersistence.Rdb());

        await Pod.UntilAsync(async () => (await StatusAsync()).FailedToLoad, Deadline);
        Assert.Null((await StatusAsync()).Damage);
        Assert.Equal(AgentOutcome.Refused, (await CallAsync(new AgentCall.Repair(Discard: true))).Outcome);
        Assert.Equal(newer, File.ReadAllBytes(Snapshot));
    }

    [Fact]
    public async Task TemporaryFiles_AreRemoved_AndNothingElse()
    {
        string[] temporary =
        [
            "temp-75.rdb", "temp-1798231218.9.rdb", "temp-rewriteaof-82.aof", "temp-rewriteaof-bg-82.aof",
            "appendonlydir/temp-appendonly.aof.incr", "appendonlydir.deleted/appendonly.aof.manifest",
            "nodes.conf.tmp-9-1798231218000",
        ];
        string[] others = ["backup.rdb", "temp-notes.txt", "temp-backup.rdb", "cache-1/temp-75.rdb", "temp-1/dump.rdb"];
        await FillAsync(new());
        foreach (var file in temporary.Concat(others).Select(name => new FileInfo($"{Pod.Store}/{name}")))
        {
            file.Directory!.Create();
            File.WriteAllText(file.FullName, "half of it");
        }

        await StartAsync();

        Assert.Equal(others, temporary.Concat(others).Where(name => File.Exists($"{Pod.Store}/{name}")));
        Assert.Equal("100", await AskAsync("DBSIZE"));
    }

    private static byte[] Damage(string file)
    {
        var bytes = File.ReadAllBytes(file);
        "damaged-damaged-damaged-damaged"u8.CopyTo(bytes.AsSpan(bytes.Length / 2));
        File.WriteAllBytes(file, bytes);
        return bytes;
    }

    private async Task FillAsync(RedisPersistence persistence)
    {
        await StartAsync(persistence);
        foreach (var key in Enumerable.Range(0, 100))
            await AskAsync("SET", $"key-{key}", "value");
        await Pod.StopAsync(Deadline);
    }

    /// <summary>The server ends, and the kubelet starts it again.</summary>
    private async Task FailToLoadAsync(RedisPersistence persistence)
    {
        await Pod.CreateAsync(persistence, Deadline);
        await Pod.Server!.WaitForExitAsync(Deadline);
        Pod.StartServer();
    }
}
