using System.Diagnostics;
using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Cluster.Rebalancing;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace Redis.Tests.Cluster;

/// <summary>Members of a Redis Cluster that stop, or can't write their files. Redis alone would elect nobody.</summary>
public sealed class SwitchoverTests : IAsyncLifetime
{
    /// <summary>A wait for a switchover lasts 40 s.</summary>
    private static readonly TimeSpan s_notForLong = TimeSpan.FromSeconds(18);

    private readonly ClusterPods _pods = new(RedisPersistence.Both(), nodeTimeout: 60);

    private LocalPod Master => _pods.Of(0, 0);

    private LocalPod Replica => _pods.Of(0, 1);

    public Task InitializeAsync() => _pods.FillAsync();

    public async Task DisposeAsync() => await _pods.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task OneMaster_SwitchesOverToItsReplica(bool hasAgent)
    {
        if (!hasAgent)
            Signals.KillGroup(Replica.Agent!);

        await LeaveAsync(Master);

        Assert.False(await _pods.IsMasterAsync(Master));
        Assert.True(await _pods.IsMasterAsync(Replica));
    }

    [Fact]
    public async Task Switchover_BlockedClientAndStackExchange2_AreClosedWithoutAnError()
    {
        var key = Enumerable.Range(0, 99).Select(number => $"queue:{number}").First(key => KeySlot.Compute(key) < 5000);
        using var blocked = await SendAsync(Master, $"BLPOP {key} 0");
        using var old = await SendAsync(Replica, "CLIENT SETNAME web(SE.Redis-v2.7.27.49176)");
        using var current = await SendAsync(Replica, "CLIENT SETNAME web(SE.Redis-v3.4.35.20751)");

        await LeaveAsync(Master);

        Assert.Equal("", await blocked.ReadToEndAsync(_pods.Deadline));
        Assert.Equal("+OK\r\n", await old.ReadToEndAsync(_pods.Deadline));
        Assert.Contains("SE.Redis-v3", await _pods.CliAsync(Replica, "CLIENT", "LIST"));

        async Task<StreamReader> SendAsync(LocalPod pod, string command)
        {
            var reader = new StreamReader(await pod.ConnectAsync(PodLayout.ServerPort, _pods.Deadline));
            var login = RespCommand.Create("AUTH", LocalPod.Password);
            byte[] commands = [.. login.Encoded, .. Encoding.ASCII.GetBytes($"{command}\r\n")];
            await reader.BaseStream.WriteAsync(commands, _pods.Deadline);
            Assert.Equal("+OK", await reader.ReadLineAsync(_pods.Deadline));
            return reader;
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Promotion_AUserWithoutChannels_IsToldToRefresh(bool isPlanned)
    {
        var listener = _pods.Of(1, 0);
        string[] rules = ["on", ">secret", "~app:*", "+@read", .. AclUser.RefreshSelector.Split(' ')];
        await _pods.CliAsync(listener, ["ACL", "SETUSER", "app", .. rules]);
        using var client = new StreamReader(await listener.ConnectAsync(PodLayout.ServerPort, _pods.Deadline));
        var subscribe = Encoding.ASCII.GetBytes($"AUTH app secret\r\nSUBSCRIBE {PodLayout.RefreshChannel}\r\n");
        await client.BaseStream.WriteAsync(subscribe, _pods.Deadline);
        await ReadUntilAsync(":1");

        if (isPlanned)
            await LeaveAsync(Master);
        else
            await _pods.CliAsync(Replica, "CLUSTER", "FAILOVER", "TAKEOVER");

        await ReadUntilAsync("message");

        async Task ReadUntilAsync(string wanted)
        {
            while (await client.ReadLineAsync(_pods.Deadline) is var line && line != wanted)
                Assert.True(line is [not '-', ..], line);
        }
    }

    [Fact]
    public async Task AMasterThatStops_GetsNoOpenSlots_UntilItsAgentRestarts()
    {
        await LeaveAsync(Replica);
        await LeaveAsync(Master);
        using var waits = CancellationTokenSource.CreateLinkedTokenSource(_pods.Deadline);
        var options = new MoveOptions
        {
            Report = text =>
            {
                if (text.Contains("cache-0-0 is about to stop"))
                    waits.Cancel();
            },
        };
        var request = new RebalanceRequest(_pods.Desired.WithWeights([1, 2, 2]));

        await Assert.ThrowsAsync<MoveStoppedException>(
            () => new Rebalancer(_pods.Connections, request, options).RunAsync(waits.Token));

        var observed = await _pods.Connections.ObserveAsync(_pods.Desired, _pods.Deadline);
        var self = observed.ViewOf(_pods.Desired.Members.First())!.Self;
        Assert.Equal((5461, 0), (self.Slots.Count, self.OpenSlots.Length));

        // As after a failed liveness probe.
        await Master.StartAgentAsync(_pods.Deadline);
        await _pods.UntilAsync(async () =>
            (await _pods.CliAsync(Master, "CONFIG", "GET", "cluster-replica-no-failover")).EndsWith("\nno"));
        Assert.DoesNotContain("redisinfra", await _pods.CliAsync(Master, "CONFIG", "GET", "proc-title-template"));
    }

    [Theory]
    [InlineData("+cluster|setslot")]
    [InlineData("-cluster|setslot")]
    public async Task AMasterWhoseSlotsStayOpen_PassesThemOn_AndTheNextRunFinishes(string agentPermission)
    {
        Assert.Equal("OK", await _pods.CliAsync(Replica, "ACL", "SETUSER", "redisinfra-agent", agentPermission));
        var destination = _pods.Of(1, 0);
        var (from, to) = (await IdAsync(Master), await IdAsync(destination));
        var slot = await _pods.CliAsync(Master, "CLUSTER", "KEYSLOT", "{b}moved");
        await _pods.CliAsync(destination, "CLUSTER", "SETSLOT", slot, "IMPORTING", from);
        Assert.Equal("OK", await _pods.CliAsync(Master, "CLUSTER", "SETSLOT", slot, "MIGRATING", to));
        Assert.Equal("OK", await _pods.CliAsync(Master, "SET", "{b}moved", "1"));

        await Master.LeaveAsync(_pods.Deadline);

        Assert.True(await _pods.IsMasterAsync(Replica));
        await _pods.UntilAsync(async () =>
            (await _pods.CliAsync(Replica, "CLUSTER", "NODES")).Contains($"[{slot}->-{to}]"));
        await new Rebalancer(_pods.Connections, new(_pods.Desired), new() { OnlyOpenSlots = true })
            .RunAsync(_pods.Deadline);
        Assert.Equal("1", await _pods.CliAsync(destination, "GET", "{b}moved"));

        Task<string> IdAsync(LocalPod pod) => _pods.CliAsync(pod, "CLUSTER", "MYID");
    }

    [Fact]
    public async Task AReplicaThatLeavesToo_IsNoCandidateAndTheMasterDoesNotWait()
    {
        await LeaveAsync(Replica);
        await LeaveAsync(Master);

        Assert.True(await _pods.IsMasterAsync(Master));
    }

    [Fact]
    public Task AllAtOnce_NobodyWaitsForLong() =>
        Task.WhenAll(_pods.All.Select(pod => pod.StopAsync(_pods.Deadline))).WaitAsync(s_notForLong);

    [Fact]
    public async Task Switchover_TheReplicaCannotCatchUp_IsRecordedAsFailed()
    {
        // The agent renews a link on which no writes arrive, and the replica would catch up on the new link.
        await _pods.CliAsync(Replica, "CONFIG", "SET", "masterauth", "wrong");
        await _pods.CliAsync(Replica, "CLIENT", "PAUSE", "60000", "WRITE");
        await _pods.CliAsync(Master, "SET", "{b}:late", "1");

        Assert.Equal("OK", await _pods.CliAsync(Replica, "CLUSTER", "FAILOVER"));

        await Replica.UntilLoggedAsync("failed-switchover", _pods.Deadline);
        Assert.True(await _pods.IsMasterAsync(Master));
    }

    [Fact]
    public async Task AMasterWithoutReplicas_EndsAtOnce()
    {
        await Replica.KillAsync(_pods.Deadline);
        await _pods.UntilAsync(async () => !(await _pods.CliAsync(Master, "INFO", "replication")).Contains("=online"));

        await LeaveAsync(Master);
    }

    [Fact]
    public async Task AMasterThatCannotSave_SwitchesOver()
    {
        File.Delete($"{Master.Store}/dump.rdb");
        Directory.CreateDirectory($"{Master.Store}/dump.rdb/in-the-way");

        await _pods.CliAsync(Master, "BGSAVE");

        await _pods.UntilAsync(() => _pods.IsMasterAsync(Replica));
        Assert.Equal("100", await _pods.CliAsync(Replica, "DBSIZE"));
    }

    [Fact]
    public async Task ARetiredMember_EmptiesItsDisk_UnlessItHasSlots()
    {
        foreach (var pod in new[] { Replica, Master })
        {
            var reply = await pod.CallAsync(new AgentCall.Retire(), _pods.Deadline);
            Assert.Equal(pod == Replica ? AgentOutcome.Done : AgentOutcome.Refused, reply.Outcome);
            await LeaveAsync(pod);
            foreach (var container in new[] { pod.Server!, pod.Agent! })
            {
                Assert.Equal(0, Signals.Kill(container.Id, 15));
                await container.WaitForExitAsync(_pods.Deadline);
            }
        }

        Assert.Equal(0, new FileInfo(Assert.Single(Directory.GetFileSystemEntries(Replica.Store))).Length);
        Assert.True(Directory.Exists($"{Master.Store}/appendonlydir"));
    }

    private async Task LeaveAsync(LocalPod pod)
    {
        var start = Stopwatch.GetTimestamp();
        await pod.LeaveAsync(_pods.Deadline);
        Assert.InRange(Stopwatch.GetElapsedTime(start), TimeSpan.Zero, s_notForLong);
    }
}
