using RedisInfra.Components;

namespace Redis.Tests.Scripts;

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
    public async Task SilentMembers_KeepTheirClients_AndNewOnesWaitForTheMaster()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            set.Members.ForEach(member => member.Suspend());
            await set.IsReadyAsync(false);
            var waiting = set.MemberAtAsync(set.WritePort);
            await Task.Delay(s_fault);
            set.Members.ForEach(member => member.Continue());
            Assert.Equal(0, await waiting);
        });
    }

    [Fact]
    public async Task TooManyClients_CloseNoConnection()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            await TellAllAsync(set, "CONFIG", "SET", "maxclients", "1");
            await set.IsReadyAsync(false);
            await Task.Delay(s_fault);
        });
    }

    [Fact]
    public async Task NewPassword_ThatArrivesLate_ClosesNoConnection()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();

        await KeepsConnectionsAsync(set, async () =>
        {
            await TellAllAsync(set, "ACL", "SETUSER", OwnUser.Proxy.Name, "resetpass", ">another");
            await set.IsReadyAsync(false);
            Assert.Equal(0, await set.MemberAtAsync(set.WritePort));
            set.Give("another");
            await set.IsReadyAsync(true);
        });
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
            await set.Admins[1].ExecuteAsync(set.Deadline, "REPLICAOF", "127.0.0.1", "1");
            await set.LeadsToAsync(set.ReadPort, 0);
        });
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
        await set.Admins[1].ExecuteAsync(set.Deadline, "REPLICAOF", "NO", "ONE");

        Assert.Equal(-1, await set.MemberOfAsync(old).WaitAsync(TimeSpan.FromSeconds(10)));
        await set.LeadsToAsync(set.WritePort, 1);
        var current = await set.ConnectAsync(set.WritePort);
        // It still says that it is the master.
        set.Members[0].Continue();
        await Task.Delay(s_fault);
        Assert.Equal(1, await set.MemberOfAsync(current));
        Assert.Equal(1, await set.MemberAtAsync(set.WritePort));
    }

    /// <summary>The Sentinels keep the master, so writes to the stale one would be lost.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task MasterStallsForLessThanDownAfter_WhileAStaleOneAnswers_KeepsItsClients(bool hasTls)
    {
        using var set = new ProxiedSet(hasTls) { DownAfter = TimeSpan.FromSeconds(15) };
        await set.StartAsync();
        var client = await set.ConnectAsync(set.WritePort);
        await set.Admins[1].ExecuteAsync(set.Deadline, "REPLICAOF", "NO", "ONE");

        set.Members[0].Suspend();
        await Task.Delay(set.DownAfter / 2);
        set.Members[0].Continue();

        Assert.Equal(0, await set.MemberOfAsync(client));
        Assert.Equal(0, await set.MemberAtAsync(set.WritePort));
    }

    [Fact]
    public async Task MasterBecomesAReplica_ItsClientsAreClosed_AndNewOnesOnlyReachAMaster()
    {
        using var set = new ProxiedSet();
        await set.StartAsync();
        var old = await set.ConnectAsync(set.WritePort);

        await set.Admins[0].ExecuteAsync(set.Deadline, "REPLICAOF", "127.0.0.1", "1");

        await set.UntilAsync(async () => await set.MemberOfAsync(old) == -1).WaitAsync(s_fault);
        Assert.Equal(-1, await set.MemberAtAsync(set.WritePort));
        await set.Admins[1].ExecuteAsync(set.Deadline, "REPLICAOF", "NO", "ONE");
        await set.LeadsToAsync(set.WritePort, 1).WaitAsync(s_fault);
    }

    [Fact]
    public async Task Check_CertificateOfAnotherNameOrAuthority_IsRefused_UntilThePodMountsThatAuthority()
    {
        using var set = new ProxiedSet(hasTls: true);
        await set.StartAsync();
        var other = ProxiedSet.NewAuthority();

        await KeepsConnectionsAsync(set, async () =>
        {
            await set.PresentAsync(set.Authority, "others.test");
            await set.IsReadyAsync(false);
            await set.PresentAsync(set.Authority);
            await set.IsReadyAsync(true);
            await set.PresentAsync(other);
            await set.IsReadyAsync(false);
            set.Give(other);
            await set.IsReadyAsync(true);
        });
    }

    /// <summary>A writer and a reader still have their connections after the fault.</summary>
    private static async Task KeepsConnectionsAsync(ProxiedSet set, Func<Task> fault)
    {
        var (writer, reader) = (await set.ConnectAsync(set.WritePort), await set.ConnectAsync(set.ReadPort));
        Assert.Equal((0, 1), (await set.MemberOfAsync(writer), await set.MemberOfAsync(reader)));

        await fault();

        Assert.Equal((0, 1), (await set.MemberOfAsync(writer), await set.MemberOfAsync(reader)));
    }

    private static async Task TellAllAsync(ProxiedSet set, params string[] words)
    {
        foreach (var admin in set.Admins)
            Assert.Equal("OK", (await admin.ExecuteAsync(set.Deadline, words)).Text);
    }
}
