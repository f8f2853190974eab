using System.Text;
using Redis.Tests.Cluster;
using Redis.Tests.Harness;
using Redis.Tests.Sentinel;
using RedisInfra.Components;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace Redis.Tests.Backups;

/// <summary>Agents keep the AOF from before a flush, and a Job brings its keys back.</summary>
public sealed class FlushTests : BackupTest
{
    private const string Redis = TestServers.Redis88;
    private const string Valkey = TestServers.Valkey91;

    // Commands are separated by bars.
    private const string InTransaction = "MULTI|SET {b}:unseen 1|FLUSHALL|EXEC";
    private const string InScript = "EVAL redis.call('flushall') 0";

    [PinnedServersTheory]
    [InlineData(Redis, "FLUSHALL")]
    [InlineData(Valkey, InScript)]
    [Trait("Category", "Default")]
    public async Task Standalone_IsFlushedAndRestarted_GetsItsKeysBack(string version, string flush)
    {
        await using var pod = await StartAsync(version);

        await SufferAsync(pod, flush, witness: pod);
        await pod.StartAsync(new(), Token);
        await UndoAsync(BackupTopology.Standalone, version, [[pod]]);

        await AssertRestoredAsync(pod);
    }

    [PinnedServersTheory]
    [InlineData(Redis, InScript)]
    [InlineData(Valkey, InTransaction)]
    public async Task SentinelSet_IsFlushedAndLosesItsMaster_GetsItsKeysBackFromAReplica(string version, string flush)
    {
        await using var set = new SetServers(version);
        var master = await set.FormAsync();
        await SufferAsync(master, flush, [.. set.Members]);

        await master.StopAsync(Token);
        await set.KillAsync(master, withDisk: true);
        await set.StartAsync(master);
        var successor = await set.FormedAsync();
        await UndoAsync(BackupTopology.Sentinel, version, [[.. set.Members]]);

        await AssertRestoredAsync(successor);
    }

    [PinnedServersTheory]
    [InlineData(Redis, InTransaction)]
    [InlineData(Valkey, "FLUSHDB ASYNC")]
    public async Task Cluster_IsFlushedAndTheSlotMoves_TheKeysArriveAtItsNewOwner(string version, string flush)
    {
        await using var cluster = new ClusterPods(new(), version: version);
        await cluster.FillAsync();
        var (source, target) = (cluster.Of(0, 0), cluster.Of(1, 0));
        await SufferAsync(source, flush, source, cluster.Of(0, 1));
        await SendAsync(target, "DEL {c}:0");

        var (from, to) = (await SendAsync(source, "CLUSTER MYID"), await SendAsync(target, "CLUSTER MYID"));
        await SendAsync(target, $"CLUSTER SETSLOT 3300 IMPORTING {from}");
        await SendAsync(source, $"CLUSTER SETSLOT 3300 MIGRATING {to}");
        var migrate = $"MIGRATE {target.Address} 6379  0 9000 AUTH {LocalPod.Password}";
        await SendAsync(source, migrate + " KEYS {b}:both {b}:new");
        foreach (var master in new[] { target, source, cluster.Of(2, 0) })
            await SendAsync(master, $"CLUSTER SETSLOT 3300 NODE {to}");
        await source.StopAsync(Token);
        await cluster.StartAsync(source);
        await cluster.UntilReadyAsync(source);
        await UndoAsync(BackupTopology.Cluster, version, [.. cluster.All.Chunk(2)]);

        await AssertRestoredAsync(target);
        Assert.Equal("100", await cluster.CountKeysAsync(0));
        Assert.Equal("99", await cluster.CountKeysAsync(1));
    }

    [PinnedServersTheory]
    [InlineData(Redis, "FLUSHDB")]
    [InlineData(Valkey, "FLUSHALL")]
    public async Task Pool_AShardIsFlushedAndRestarted_GetsItsKeysBack(string version, string flush)
    {
        await using var first = await StartAsync(version);
        await using var second = await StartAsync(version);
        var ring = new RingPool("", [new("shard-0", "a", 1, 1), new("shard-1", "b", 1, 1)]) { HashTag = "{}" };
        var owner = new KeyRing(ring).IndexOf("{b}"u8.ToArray()) == 0 ? first : second;

        await SufferAsync(owner, flush, witness: owner);
        await owner.StartAsync(new(), Token);
        await UndoAsync(BackupTopology.Twemproxy, version, [[first], [second]], RingFenceText.Lines(ring));

        await AssertRestoredAsync(owner);
    }

    [Fact]
    public async Task DatabasesAreFlushedOneAfterAnother_OnlyTheseAreRestored()
    {
        await using var pod = await StartAsync(TestServers.System);
        await SendAsync(pod, "SET deleted 1|SELECT 2|SET later old|SELECT 3|SET lost 1|FLUSHDB|SELECT 0|DEL deleted");
        Assert.Equal([3], (await UntilNotedAsync(pod, count: 1))[0].Keys.Keys);
        await SendAsync(pod, "SELECT 2|SET later 1|FLUSHDB|SELECT 0");
        await UntilNotedAsync(pod, count: 2);

        await UndoAsync(BackupTopology.Standalone, TestServers.System, [[pod]], namesFirst: false);

        Assert.Equal("", await SendAsync(pod, "GET deleted"));
        Assert.Equal("1", await SendAsync(pod, "SELECT 3|GET lost"));
        Assert.Equal("1", await SendAsync(pod, "SELECT 2|GET later"));
    }

    [PinnedServersTheory]
    [InlineData(Redis)]
    [InlineData(Valkey)]
    public async Task FlushOfManyKeys_WhoseClientDoesNotWaitForTheReply_IsKept(string version)
    {
        await using var pod = await StartAsync(version);
        await pod.SendAsync(Token, RespCommand.Create("EVAL", "for i = 1, 300000 do redis.call('set', i, 1) end", "0"));

        await using (var client = await pod.ConnectAsync(6379, Token))
        {
            var login = $"*2\r\n$4\r\nAUTH\r\n${LocalPod.Password.Length}\r\n{LocalPod.Password}\r\n";
            await client.WriteAsync(Encoding.ASCII.GetBytes($"{login}FLUSHALL\r\n"), Token);
        }

        Assert.True((await UntilNotedAsync(pod, count: 1))[0].IsKept());
    }

    [Fact]
    public async Task RepeatedFlushes_AddNoFilesAndNoEvents_AndExpireAfterADay()
    {
        await using var pod = await StartAsync(TestServers.System);
        IReadOnlyList<NotedFlush> noted = [];
        for (var round = 1; round <= 4; round++)
        {
            await UntilFollowedAsync(pod);
            await SendAsync(pod, "SET a 1|FLUSHALL");
            noted = await UntilNotedAsync(pod, flushes => flushes.Sum(flush => flush.Displaced + 1) == round);
            await RewriteAsync(pod);
        }

        Assert.Equal(2, noted.Count);
        Assert.Equal(noted.Select(flush => FolderOf(pod, flush)), Directory.GetDirectories(KeptFolder(pod)).Order());
        Assert.Single(pod.Log.Split('\n'), line => line.Contains("was flushed", StringComparison.Ordinal));

        await pod.StopAsync(Token);
        var old = noted[0] with { Time = noted[0].Time - NotedFlush.Lifetime };
        Directory.Move(FolderOf(pod, noted[0]), FolderOf(pod, old));
        await File.WriteAllTextAsync($"{FolderOf(pod, old)}/flush.json", Document.Write(old), Token);
        await pod.StartAsync(new(), Token);

        Assert.Equal(noted[1].Id, (await UntilNotedAsync(pod, count: 1))[0].Id);
        Assert.False(Directory.Exists(FolderOf(pod, old)));
    }

    [Fact]
    public async Task OnlyAnAnnouncedOrEmptyFlushIsNotKept_AndOnlyARequestErasesFiles()
    {
        await using var pod = await StartAsync(TestServers.System);
        await SendAsync(pod, "FLUSHALL|SET a 1|SELECT 1|SET a 1|fLUSHALL|SELECT 0");
        var first = (await UntilNotedAsync(pod, count: 1))[0];

        await pod.CallAsync(new AgentCall.ExpectFlush(), Token);
        await SendAsync(pod, "SET a 1|FLUSHALL");
        await pod.CallAsync(new AgentCall.ForgetFlush(first.Id) { Databases = [0] }, Token);
        Assert.Equal([1], Assert.Single(await NotedAsync(pod)).Keys.Keys);
        Assert.True(Directory.Exists(FolderOf(pod, first)));

        await SendAsync(pod, "SET a 1|FLUSHALL");
        await pod.CallAsync(new AgentCall.ForgetFlush(Id: null), Token);
        Assert.Empty(await NotedAsync(pod));
        Assert.Empty(Directory.GetDirectories(KeptFolder(pod)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Files_WouldFillTheVolume_AreGivenUpAfterTheRewrite(bool isRecordTorn)
    {
        await using var pod = new LocalPod { Environment = { [PodLayout.DataLimit] = $"{8 << 20}" } };
        await pod.StartAsync(new(), Token);
        await UntilFollowedAsync(pod);
        await SendAsync(pod, $"SET a {new string('x', 7 << 20)}|FLUSHALL");
        Assert.True((await UntilNotedAsync(pod, count: 1))[0].IsKept());
        if (isRecordTorn)
        {
            await pod.StopAsync(Token);
            await File.WriteAllTextAsync($"{Directory.GetDirectories(KeptFolder(pod))[0]}/flush.json", "{", Token);
            await pod.StartAsync(new(), Token);
        }

        await RewriteAsync(pod);

        var flush = (await UntilNotedAsync(pod, flushes => flushes is [{ Parts: [] }]))[0];
        Assert.Equal("the volume needed the room", flush.WhyNotKept);
        Assert.Empty(Directory.GetFiles(KeptFolder(pod), "appendonly.*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Files_AreIncomplete_AreNotSent()
    {
        await using var pod = await StartAsync(TestServers.System);
        await SendAsync(pod, "SET a 1|FLUSHALL");
        var flush = (await UntilNotedAsync(pod, count: 1))[0];

        File.Delete($"{FolderOf(pod, flush)}/{flush.Parts[0]}");

        await UntilNotedAsync(pod, flushes => !flushes[0].IsKept());
        var reply = await pod.CallAsync(new AgentCall.SendFlushed(flush.Id), Token);
        Assert.Equal((AgentOutcome.Refused, "the kept files are gone or incomplete"), (reply.Outcome, reply.Message));
    }

    private static string KeptFolder(LocalPod pod) => $"{pod.Store}/appendonlydir/before-flush";

    private static string FolderOf(LocalPod pod, NotedFlush flush) => $"{KeptFolder(pod)}/{flush.Id}";

    private async Task<LocalPod> StartAsync(string version)
    {
        var pod = new LocalPod(version);
        await pod.StartAsync(new(), Token);
        await UntilFollowedAsync(pod);
        return pod;
    }

    /// <summary>A generation of the AOF that lives for less than a second may never get links.</summary>
    private Task UntilFollowedAsync(LocalPod pod)
    {
        var folder = $"{pod.Store}/appendonlydir";
        return pod.UntilAsync(() => Task.FromResult(IsFollowed()), Token);

        bool IsFollowed() => Directory.Exists(folder) && Directory.GetFiles(folder, "*.incr.aof") is [var part]
            && File.Exists($"{folder}/current/{Path.GetFileName(part)}");
    }

    /// <summary>Writes, flushes, rewrites twice without a pause, flushes again, and writes new keys.</summary>
    /// <param name="witness">The pods whose agents must notice both flushes.</param>
    private async Task SufferAsync(LocalPod master, string flush, params LocalPod[] witness)
    {
        await SendAsync(master, "SET {b}:text FLUSHALL|SET {b}:both old|SET {b}:gone 1|RPUSH {b}:list a");
        await RewriteAsync(master);
        await Task.WhenAll(witness.Select(UntilFollowedAsync));
        await SendAsync(master, $"RPUSH {{b}}:list b|DEL {{b}}:gone|SET {{b}}:ttl 1 EX 9000|{flush}");
        await RewriteAsync(master);
        await RewriteAsync(master);
        await Task.WhenAll(witness.Select(pod => UntilNotedAsync(pod, count: 1)));
        await SendAsync(master, "SET {b}:between 1|FLUSHALL|SET {b}:both new|SET {b}:new 1");
        await Task.WhenAll(witness.Select(pod => UntilNotedAsync(pod, count: 2)));
    }

    private async Task AssertRestoredAsync(LocalPod master)
    {
        Assert.Equal("FLUSHALL new 1", await SendAsync(master, "MGET {b}:text {b}:both {b}:new"));
        Assert.Equal("a b", await SendAsync(master, "LRANGE {b}:list 0 -1"));
        Assert.InRange(int.Parse(await SendAsync(master, "TTL {b}:ttl")), 8000, 9000);
        Assert.Equal("0", await SendAsync(master, "EXISTS {b}:gone {b}:unseen {b}:between"));
    }

    /// <summary>Does what the command does, without Kubernetes.</summary>
    /// <param name="namesFirst">Whether the user names the first flush.</param>
    private async Task UndoAsync(
        BackupTopology topology, string version, LocalPod[][] shards, string? ring = null, bool namesFirst = true)
    {
        var pods = shards.SelectMany((shard, index) => shard.Select(pod => (Pod: pod, Shard: index))).ToList();
        var servers = pods.ConvertAll(entry => new BackupServer($"shard-{entry.Shard}", entry.Pod.Address, 6379));
        List<MemberFlushes> members = [];
        foreach (var (pod, shard) in pods)
            members.Add(new(pod.Address, shard, await NotedAsync(pod)));

        var id = namesFirst ? RestoreSources.LossesOf(members)[0].Best.Flush.Id : null;
        var chosen = Assert.IsType<SourceChoice.Chosen>(RestoreSources.Choose(members, [], new(), id));
        foreach (var sources in FlushUndo.SplitIntoJobs(chosen.Sources))
        {
            await using var job = new BackupPod(topology, servers, version, Token);
            var choice = FlushUndo.PlanAofs(sources).Choice with { Token = new byte[BackupTransfer.TokenBytes] };
            var request = new RestoreRequest { Databases = shards.Length > 1 ? 1 : 16, Ring = ring };
            job.Settings = choice.AddTo(job.Settings with { Restore = request });
            await RelayAsync(job, choice, [.. pods.Select(entry => entry.Pod)]);
        }
    }

    private async Task RelayAsync(BackupPod job, RestoreChoice choice, LocalPod[] pods)
    {
        var running = job.SucceedsAsync(BackupLayout.UndoFlushCommand);
        await job.UntilLoggedAsync(LogLine.Listen);
        await using var tunnel = await job.ConnectAsync();
        await tunnel.WriteAsync(choice.Token, Token);
        foreach (var file in choice.Flushed)
        {
            var pod = pods.Single(pod => pod.Address == file.Name.Split('/')[0]);
            await using var agent = await pod.ConnectAsync(PodLayout.CallPort, Token);
            var password = AccessFiles.PasswordOf(SystemUser.Admin);
            var call = new AgentRequest(password, new AgentCall.SendFlushed(file.Name.Split('/')[1]));
            Assert.Equal(AgentOutcome.Done, (await PodAgent.SendAsync(agent, call, Token)).Outcome);
            await agent.WriteAsync(new byte[1], Token);
            await StreamCopy.ExactlyAsync(agent, tunnel, file.Bytes, _ => { }, Token);
        }

        await running;
    }

    private async Task RewriteAsync(LocalPod pod)
    {
        await SendAsync(pod, "BGREWRITEAOF");
        await pod.UntilAsync(HasEndedAsync, Token);

        async Task<bool> HasEndedAsync()
        {
            var info = InfoText.Parse(await SendAsync(pod, "INFO persistence"));
            return info.Number("aof_rewrite_in_progress") + info.Number("aof_rewrite_scheduled") == 0;
        }
    }

    private async Task<IReadOnlyList<NotedFlush>> NotedAsync(LocalPod pod) =>
        (await pod.CallAsync(new AgentCall.CheckHealth(), Token)).Flushes ?? [];

    private Task<IReadOnlyList<NotedFlush>> UntilNotedAsync(LocalPod pod, int count) =>
        UntilNotedAsync(pod, flushes => flushes.Count == count);

    private async Task<IReadOnlyList<NotedFlush>> UntilNotedAsync(
        LocalPod pod, Func<IReadOnlyList<NotedFlush>, bool> holds)
    {
        await pod.UntilAsync(async () => holds(await NotedAsync(pod)), Token);
        return await NotedAsync(pod);
    }

    /// <returns>The reply to the last command.</returns>
    private async Task<string> SendAsync(LocalPod pod, string commands)
    {
        var replies = await pod.SendAsync(
            Token, [.. commands.Split('|').Select(words => RespCommand.Create(words.Split(' ')))]);
        Assert.All(replies, reply => Assert.False(reply.IsError, reply.Text));
        return string.Join(' ', replies[^1].Items.DefaultIfEmpty(replies[^1]).Select(item => item.Text));
    }
}
