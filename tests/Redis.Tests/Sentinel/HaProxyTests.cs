using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Sentinel;

/// <summary>The proxies of a Sentinel set only close connections when the master has changed.</summary>
public sealed class HaProxyTests
{
    /// <summary>Long enough for several checks, and for names to be resolved again.</summary>
    private static readonly TimeSpan s_fault = TimeSpan.FromSeconds(3);

    /// <summary>As on a Kubernetes cluster that has IPv6 alone, and as on any other.</summary>
    [Theory]
    [InlineData("::1", "[::1]")]
    [InlineData("127.0.0.1", "127.0.0.1")]
    public async Task Start_ClientsAndServersOfEitherFamily_AreServed(string address, string host)
    {
        using var set = new ProxiedSet();
        await set.StartAsync(host);

        Assert.Equal(0, await set.MemberOfAsync(await set.ConnectAsync(set.WritePort, address)));
    }

    [Theory]
    [InlineData(false, 5000)]
    [InlineData(true, 5000)]
    [InlineData(false, 100)]
    public async Task SlowScript_AlsoWithBusyReplies_ClosesNoConnection_AndRunsOnce(bool hasTls, int busyAfterMs)
    {
        const string script = """
            local function now() local time = redis.call('TIME') return time[1] + time[2] / 1e6 end
            local start = now()
            while now() - start < 4.8 do end
            return redis.call('INCR', 'runs')
            """;
        using var set = new ProxiedSet(hasTls);
        await set.StartAsync();
        await set.Admins[0].ExecuteAsync(set.Deadline, "CONFIG", "SET", "busy-reply-threshold", $"{busyAfterMs}");
        var client = await set.ConnectAsync(set.WritePort);

        await KeepsConnectionsAsync(set, async () =>
            Assert.Equal(1, (await client.ExecuteAsync(set.Deadline, "EVAL", script, "0")).Integer));
    }

    [Fact]
    public async Task UnreachableMembers_KeepTheirClients_AndNewOnesWaitForTheMaster()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            set.Members.ForEach(member => member.Suspend());
            set.Agents.ForEach(agent => agent.Say(agent.Report with { Phase = MemberPhase.Unreachable }));
            var waiting = set.MemberAtAsync(set.WritePort);
            await Task.Delay(s_fault);
            set.Members.ForEach(member => member.Continue());
            Assert.Equal(0, await waiting);
        });
    }

    [Fact]
    public async Task AgentsAreGone_NoConnectionIsClosed_AndNewOnesReachTheMaster()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            set.Agents.ForEach(agent => agent.Dispose());
            await set.LeadsToAsync(set.ReadPort, 0);
            await set.IsReadyAsync(true);
            Assert.Equal(0, await set.MemberAtAsync(set.WritePort));
        });
    }

    [Fact]
    public async Task MastersAgentIsGone_ClientsThatConnectMeanwhile_AreClosedAtTheFailover()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();
        set.Agents[0].Dispose();
        set.Agents[1].Follow(isLinkUp: false);
        await Task.Delay(ProxyRequest.Hold + s_fault);
        var client = await set.ConnectAsync(set.WritePort);
        Assert.Equal(0, await set.MemberOfAsync(client));

        set.Agents[1].Lead(11);

        await set.UntilAsync(async () => await set.MemberOfAsync(client) < 0);
        await set.LeadsToAsync(set.WritePort, 1);
    }

    [Fact]
    public async Task DnsFails_InAnyWay_ClosesNoConnection()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            // No answer, SERVFAIL, NXDOMAIN and REFUSED.
            foreach (var code in new int?[] { null, 2, 3, 5 })
            {
                set.Dns.Code = code;
                await Task.Delay(code is null ? 3 * s_fault : s_fault);
                Assert.Equal(0, await set.MemberAtAsync(set.WritePort));
            }
        });
    }

    [Fact]
    public async Task ReplicaWithoutLink_KeepsItsReaders_AndGetsNoNewOnes()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            set.Agents[1].Follow(isLinkUp: false);
            await set.LeadsToAsync(set.ReadPort, 0);
        });
    }

    [Fact]
    public async Task StaleReplica_GetsNewReadersOnlyWhileNoMasterAnswers_AndNeverWhenItIsEmpty()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();
        var replica = set.Agents[1];

        replica.Say(replica.Report with { IsLinkUp = false, Contents = Contents.Keys });
        await set.LeadsToAsync(set.ReadPort, 0);

        set.Agents[0].Dispose();
        await set.LeadsToAsync(set.ReadPort, 1);

        replica.Say(replica.Report with { Contents = Contents.Nothing });
        await set.LeadsToAsync(set.ReadPort, 0);
    }

    /// <summary>The pod's preStop hook sends this signal.</summary>
    [Fact]
    public async Task Stop_ClosesNoConnectionAtOnce()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            set.Signal(10);
            await Task.Delay(s_fault);
        });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task FrozenMasterIsReplaced_ItsClientsAreClosed_AndItGetsNoneWhenItReturns(bool hasTls)
    {
        using var set = new ProxiedSet(hasTls);
        await set.StartAsync();
        var old = await set.ConnectAsync(set.WritePort);
        Assert.Equal(0, await set.MemberOfAsync(old));

        set.Members[0].Suspend();
        set.Agents[1].Lead(11);

        Assert.Equal(-1, await set.MemberOfAsync(old).WaitAsync(TimeSpan.FromSeconds(10)));
        // At its first try.
        var current = await set.ConnectAsync(set.WritePort);
        // It still says that it is the master.
        set.Members[0].Continue();
        await Task.Delay(s_fault);
        Assert.Equal(1, await set.MemberOfAsync(current));
        Assert.Equal(1, await set.MemberAtAsync(set.WritePort));
    }

    /// <summary>It would stay with that server, which restarts as a replica.</summary>
    [Fact]
    public async Task MasterHasEnded_ANewClientIsClosed_AndDoesNotWaitForItsRestart()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();
        await Assert.ThrowsAsync<RedisConnectionException>(
            () => set.Admins[0].ExecuteAsync(set.Deadline, "SHUTDOWN", "NOSAVE"));

        Assert.Equal(-1, await set.MemberAtAsync(set.WritePort).WaitAsync(TimeSpan.FromSeconds(2)));
    }

    /// <summary>Writes to them would be lost.</summary>
    [Fact]
    public async Task MasterIsUnreachable_OneOfAnEarlierTermOrOfAnotherSetAnswers_ItKeepsItsClients()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            set.Agents[0].Dispose();
            set.Agents[1].Lead(9);
            await Task.Delay(s_fault);
            set.Agents[1].Say(set.Agents[1].Report with { Host = "other", Term = new(12, "other") });
            await Task.Delay(s_fault);
            Assert.Equal(0, await set.MemberAtAsync(set.WritePort));
        });
    }

    [Fact]
    public async Task MasterBecomesAReplica_ItsClientsAreClosed_AndNewOnesOnlyReachAMaster()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();
        var old = await set.ConnectAsync(set.WritePort);

        set.Agents.ForEach(agent => agent.Follow(isLinkUp: false));

        await set.UntilAsync(async () => await set.MemberOfAsync(old) == -1).WaitAsync(s_fault);
        Assert.Equal(-1, await set.MemberAtAsync(set.WritePort));
        await set.IsReadyAsync(false);
        set.Agents[0].Lead(10);
        await set.LeadsToAsync(set.WritePort, 0).WaitAsync(s_fault);
    }

    [Fact]
    public async Task MasterSwitchesOver_ANewConnectionWaitsForItsSuccessor()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();
        var old = await set.ConnectAsync(set.WritePort);
        set.Agents[0].Say(set.Agents[0].Report with { IsSwitchingOver = true });
        await set.UntilAsync(async () => await set.MemberOfAsync(old) == -1);

        var held = set.MemberOfAsync(await set.ConnectAsync(set.WritePort));
        set.Agents[1].Lead(11);

        Assert.Equal(1, await held);
    }

    /// <summary>A writer and a reader still have their connections after the fault.</summary>
    private static async Task KeepsConnectionsAsync(ProxiedSet set, Func<Task> fault)
    {
        var (writer, reader) = (await set.ConnectAsync(set.WritePort), await set.ConnectAsync(set.ReadPort));
        Assert.Equal((0, 1), (await set.MemberOfAsync(writer), await set.MemberOfAsync(reader)));

        await fault();

        Assert.Equal((0, 1), (await set.MemberOfAsync(writer), await set.MemberOfAsync(reader)));
    }
}
