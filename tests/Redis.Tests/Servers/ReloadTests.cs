using System.Net.Sockets;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Servers;

/// <summary>Users, settings and certificates that change while a server runs, and changes by hand.</summary>
[Trait("Category", "Default")]
public sealed class ReloadTests() : AgentTest("maxclients 77\n")
{
    [Fact]
    public async Task Users_NewChangedAndRemoved_AreThoseOfTheRunningServer()
    {
        Pod.Mount(UserLines.Format("app", "~* +get", "old") + UserLines.Format("gone", "+ping", "x"));
        await StartAsync();
        Assert.Equal("PONG", await AskAsAsync("gone", "x", "PING"));

        await ReloadAsync(Pod.Mount(UserLines.Format("app", "~a:* +set (+get ~b:*)", "new", "old")));

        Assert.Equal("OK", await AskAsAsync("app", "old", "SET", "a:1", "1"));
        Assert.StartsWith("NOPERM", await AskAsAsync("app", "new", "GET", "a:1"));
        Assert.StartsWith("NOAUTH", await AskAsAsync("gone", "x", "PING"));

        // Nobody calls the agent.
        Pod.Mount(UserLines.Format("app", "~a:* +get", "new"));
        await Pod.UntilLoggedAsync("a password of app was withdrawn", Deadline);
        Assert.Equal("1", await AskAsAsync("app", "new", "GET", "a:1"));
        Assert.StartsWith("NOAUTH", await AskAsAsync("app", "old", "GET", "a:1"));
    }

    [Fact]
    public async Task Check_WhatRedisRefuses_IsNamed_AndNothingChanges()
    {
        await StartAsync();

        var users = await CallAsync(new AgentCall.CheckUsers("user good reset on +get\nuser app reset on +nosuch\n"));
        var settings = await CallAsync(new AgentCall.CheckSettings("hz x\nof-a-newer-redis 1\ntimeout 7\n"));

        Assert.Equal((AgentOutcome.Refused, AgentOutcome.Refused), (users.Outcome, settings.Outcome));
        Assert.StartsWith("app: ERR Error in ACL SETUSER modifier '+nosuch'", users.Message);
        Assert.Matches("^hz x: .*couldn't be parsed.*; of-a-newer-redis 1: ERR Unknown option[^;]*$", settings.Message);
        Assert.Equal(AgentReply.Done, await CallAsync(new AgentCall.CheckSettings("timeout 7\nmaxclients 1\n")));
        Assert.Equal(AgentOutcome.Refused, (await CallAsync(new AgentCall.CheckSettings("hz \"5"))).Outcome);
        Assert.Equal("0 77", await SettingsAsync("timeout", "maxclients"));
        Assert.Empty(await DriftAsync());
    }

    /// <summary>A setting that isn't declared any more gets the value of redis.conf, or the default.</summary>
    [Fact]
    public async Task Settings_ChangedRemovedAndRefused_AreThoseOfTheRunningServer()
    {
        Pod.Mount(settings: "maxclients 500\nhz 20\nrepl-backlog-ttl 60\nnotify-keyspace-events KEA\n");
        await StartAsync();
        Assert.Equal("20 60 AKE", await SettingsAsync("hz", "repl-backlog-ttl", "notify-keyspace-events"));

        await ReloadAsync(Pod.Mount(
            settings: "hz 30\nnotify-keyspace-events \"\"\nclient-output-buffer-limit normal 1mb 0 0\n"));

        Assert.Equal(
            "30 3600  77", await SettingsAsync("hz", "repl-backlog-ttl", "notify-keyspace-events", "maxclients"));
        Assert.StartsWith("normal 1048576 0 0", await SettingsAsync("client-output-buffer-limit"));

        var refused = await CallAsync(new AgentCall.Reload(Pod.Mount(settings: "hz 40\nunknown 1\ntimeout 5\n")));
        Assert.Equal(AgentOutcome.Refused, refused.Outcome);
        Assert.Equal(AgentOutcome.Unavailable, (await CallAsync(new AgentCall.FindDrift())).Outcome);
        Assert.True(await Pod.IsReadyAsync(Deadline));

        await ReloadAsync(Pod.Mount(settings: "hz 30\nnotify-keyspace-events 'Ex'\n"));
        Assert.Equal("30 0 xE", await SettingsAsync("hz", "timeout", "notify-keyspace-events"));
        Assert.Empty(await DriftAsync());
    }

    [Fact]
    public async Task Drift_ChangesByHand_AreFound_AndRevertedIfThatIsSafe()
    {
        var users = UserLines.Format("app", "~* +get", "x");
        var revision = Pod.Mount(users);
        await StartAsync(RedisPersistence.Both());
        Assert.Empty(await DriftAsync());

        await AskAsync("ACL", "DELUSER", "app", "redisinfra-agent");
        await AskAsync("ACL", "SETUSER", "other", "on", "nopass");
        await AskAsync("CONFIG", "SET", "save", "", "notify-keyspace-events", "KEA", "maxmemory", "1gb");
        await Pod.StartAgentAsync(Deadline);

        const string Unsafe = "maxmemory 134217728";
        Assert.Equal(["app", Unsafe, "notify-keyspace-events", "other", "save"], await DriftAsync());
        // As when a certificate is renewed, without an update.
        Pod.Mount(users);
        await Pod.UntilLoggedAsync("\"reload\"", Deadline);
        Assert.Equal([Unsafe, "notify-keyspace-events", "save"], await DriftAsync());
        await ReloadAsync(revision);
        Assert.Equal([Unsafe], await DriftAsync());
        Assert.Equal(" 1073741824", await SettingsAsync("notify-keyspace-events", "maxmemory"));
        Assert.NotEqual("", await SettingsAsync("save"));
    }

    [Theory]
    [InlineData("bind", "")]
    [InlineData("bind", "127.0.0.1")]
    [InlineData("port", "0")]
    public async Task Drift_ClientPortWasClosedByHand_IsFound_AndAnUpdateOpensIt(string setting, string value)
    {
        var revision = Pod.Mount();
        await StartAsync();
        await AskAsync("CONFIG", "SET", setting, value);
        await Assert.ThrowsAsync<SocketException>(async () => await Pod.ConnectAsync(PodLayout.ServerPort, Deadline));

        // Neither a new agent nor a reload without an update may take the change for the declaration.
        await Pod.StartAgentAsync(Deadline);
        Pod.Mount();
        await Pod.UntilLoggedAsync("\"reload\"", Deadline);
        var health = await CallAsync(new AgentCall.CheckHealth { FindsDrift = true });
        Assert.Equal(new(IsUser: false, setting) { ClosesClientPort = true }, Assert.Single(health.Drift!));

        await ReloadAsync(revision);

        Assert.Equal("PONG", await AskAsAsync("default", LocalPod.Password, "PING"));
        Assert.Empty(await DriftAsync());
    }

    [Fact]
    public async Task Drift_ATakeoverHasHiddenTheServer_AnUpdateKeepsItHidden()
    {
        var revision = Pod.Mount();
        await StartAsync();
        await AskAsync("CONFIG", "SET", WriteFence.ReplicasSetting, $"{WriteFence.Closed}", "bind", "");

        await ReloadAsync(revision);

        Assert.Equal("", await SettingsAsync("bind"));
        Assert.Empty(await DriftAsync());
        await AskAsync("CONFIG", "SET", WriteFence.ReplicasSetting, "0", "bind", Pod.Address);
        Assert.Empty(await DriftAsync());
    }

    [Fact]
    public async Task Share_ThatIsHigher_AppliesLive_AndALowerOneOnlyOnRequest_EvenAfterARestart()
    {
        await StartAsync();

        await ReloadAsync(MountShare(percent: 75));
        Assert.Equal($"{192 << 20}", await SettingsAsync("maxmemory"));

        await ReloadAsync(MountShare(percent: 25));
        Assert.Equal($"{192 << 20}", await SettingsAsync("maxmemory"));
        Signals.KillGroup(Pod.Server!);
        await Pod.UntilReadyAsync(false, Deadline);
        Pod.StartServer();
        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Equal($"{192 << 20}", await SettingsAsync("maxmemory"));

        await CallAsync(new AgentCall.LowerMaxMemory(64 << 20));
        Assert.Equal($"{64 << 20}", await SettingsAsync("maxmemory"));
        Assert.Empty(await DriftAsync());

        string MountShare(int percent) =>
            Pod.Mount(settings: LiveSettings.ShareOf(Pod.Values with { MaxMemoryPercent = percent }));
    }

    /// <summary>The pod has 256 MiB with a maxmemory of 128 MiB. The default for 1 GiB is 45 %.</summary>
    [Theory]
    [InlineData(null)]
    [InlineData(25)]
    [InlineData(10)]
    public async Task Budget_ForAHigherLimit_OnlyAppliesWhenThePodHasGrown_AndOutlastsTheServer(int? percent)
    {
        await StartAsync();
        var grown = Pod.Values with { Memory = Quantity.Parse("1Gi"), MaxMemoryPercent = percent };
        var declared = grown.Budget.Data;

        await ReloadAsync(Pod.Mount(settings: percent is null ? "" : LiveSettings.ShareOf(grown)));
        Assert.Equal($"{128 << 20}", await SettingsAsync("maxmemory"));
        if (declared < 128 << 20)
            await CallAsync(new AgentCall.LowerMaxMemory(declared));
        Assert.Equal($"{Math.Min(declared, 128 << 20)}", await SettingsAsync("maxmemory"));

        await CallAsync(new AgentCall.GrowMemory(grown.PodBudget));
        Assert.Equal($"{declared}", await SettingsAsync("maxmemory"));
        Assert.Equal($"{grown.Budget.Clients}", await SettingsAsync("maxmemory-clients"));
        Assert.Empty(await DriftAsync());

        Signals.KillGroup(Pod.Server!);
        await Pod.UntilReadyAsync(false, Deadline);
        Pod.StartServer();
        await Pod.UntilReadyAsync(true, Deadline);
        Assert.Equal($"{declared}", await SettingsAsync("maxmemory"));
    }

    [Fact]
    public async Task Tls_OnAndOff_RestartsNothing_AndLoadsNoCryptographyIntoTheAgent()
    {
        await StartAsync();
        Assert.Equal("6379", await SettingsAsync("port"));
        var authority = TestCertificates.Make(Pod.Store).CaCertificate;
        (string, string)[] files =
        [
            ("ca.crt", authority), ("tls.crt", File.ReadAllText($"{Pod.Store}/cert.pem")),
            ("tls.key", File.ReadAllText($"{Pod.Store}/key.pem")),
        ];

        await ReloadAsync(Pod.Mount(others: [.. files, ("ports", "tls")]));

        await using var secure = await RespConnection.ConnectAsync(
            new()
            {
                Name = Pod.Address,
                Connect = token => Pod.ConnectAsync(6380, token),
                Tls = new() { CaCertificate = authority, SkipNameCheck = true },
                Password = LocalPod.Password,
            },
            Deadline);
        Assert.Equal("0", await SettingsAsync("port"));
        Assert.DoesNotContain("Cryptography", File.ReadAllText($"/proc/{Pod.Agent!.Id}/maps"));

        await ReloadAsync(Pod.Mount());

        Assert.Equal("6379 0", await SettingsAsync("port", "tls-port"));
        Assert.Empty(await DriftAsync());
    }

    private async Task ReloadAsync(string revision) =>
        Assert.Equal(AgentReply.Done, await CallAsync(new AgentCall.Reload(revision)));

    private async Task<IEnumerable<string>> DriftAsync() => (await CallAsync(new AgentCall.FindDrift())).Drift!
        .Select(change => $"{change.Name} {change.UnsafeValue}".Trim()).Order(StringComparer.Ordinal);

    private async Task<string> SettingsAsync(params string[] names) =>
        string.Join(' ', await Task.WhenAll(names.Select(name => AskAsync("CONFIG", "GET", name))));
}
