using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Text;
using Redis.Tests.Harness;
using Redis.Tests.Sentinel;
using RedisInfra.Admin.Takeover;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Resp;
using StackExchange.Redis;

namespace Redis.Tests.Takeover;

/// <summary>What the preview learns about clients from real servers.</summary>
public sealed class ClientPreviewTests : TakeoverFixture
{
    private static readonly IPAddress s_application = IPAddress.Parse("127.0.0.9");

    [PinnedServersTheory]
    [InlineData(TestServers.Redis62)]
    [InlineData(TestServers.System)]
    [InlineData(TestServers.Redis88)]
    public async Task Plan_WithoutAPassword_IgnoresRehearsalsAndHandshakes_ButNamesAnAdminClient(string version)
    {
        await using var old = await StartAsync(BackupTopology.Standalone, version);
        await using var desired = await StartAsync(BackupTopology.Standalone, TestServers.Redis88);
        using var scene = new TakeoverScene(old, desired, Token);
        scene.Request = scene.Request with { Rehearse = true, AllowClientChanges = false };
        scene.Request.Target.Permissions = PermissionsOf("default", "+@all -@admin +role");
        await using var library = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{old[0].Port}");
        await library.GetDatabase().StringSetAsync("key", "value");
        await scene.Run.RunAsync(Token);

        var harmless = await PlanAsync(scene);
        using var client = await ConnectAsync(s_application, old[0], "SAVE", "EVALSHA 0 0", "MONITOR");
        var harmful = await PlanAsync(scene);

        Assert.Empty(harmless.SwitchRefusals);
        Assert.Empty(harmless.Unchecked);
        Assert.DoesNotMatch("has run|EVALSHA", string.Concat(harmless.Warnings));
        Assert.Contains(
            "127.0.0.9 can't run MONITOR with the rules of the user default",
            Assert.Single(harmful.SwitchRefusals).Text);
        Assert.Matches("use EVALSHA.*has run SAVE, which.*can't run CONFIG here", string.Concat(harmful.Warnings));
    }

    [Fact]
    public async Task Plan_ADeclaredUserWithFewerCommands_OnlyRefusesWhatWorksToday()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        scene.Request.AllowClientChanges = false;
        scene.Request.Target.Logins = [LoginOf("default"), LoginOf("app")];
        scene.Request.Target.Permissions = PermissionsOf("app", "+@read");
        await old.SendAsync(0, "ACL SETUSER app on >secret ~* +@string");
        using var writer = await ConnectAsync(s_application, old[0], "AUTH app secret", "INCR a");
        using var denied = await ConnectAsync(s_application, old[0], "AUTH app secret", "LPOP b");

        var plan = await PlanAsync(scene);

        Assert.EndsWith(
            ": 127.0.0.9 can't run INCR with the rules of the user app.", Assert.Single(plan.Refusals).Text);
    }

    [Theory]
    [InlineData("on >old", "old", "")]
    [InlineData("on >old", "new old", "")]
    [InlineData("off >old", "new", "")]
    [InlineData("on >old", "new", "another password for the user app")]
    [InlineData("on >old", "", "another password for the user app")]
    [InlineData("on nopass", "new", "another password for the user app")]
    public async Task Plan_ADeclaredUser_IsRefusedUnlessTheSourceAcceptsItsPassword(
        string rules, string passwords, string refusal)
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        scene.Request.AllowClientChanges = false;
        scene.Site.Logins = [new(LoginOf("app"), passwords.Split(' ', StringSplitOptions.RemoveEmptyEntries))];
        await old.SendAsync(0, $"ACL SETUSER app {rules}");

        var plan = await PlanAsync(scene);

        Assert.Equal(refusal == "", plan.Refusals.Count == 0);
        Assert.Contains(refusal, string.Concat(plan.Refusals));
    }

    [Fact]
    public async Task Plan_WiderRulesAndOtherSettings_AreNamed()
    {
        await using var old = await StartAsync(BackupTopology.Standalone);
        await using var desired = await StartAsync(BackupTopology.Standalone);
        using var scene = new TakeoverScene(old, desired, Token);
        var target = scene.Request.Target;
        await old.SendAsync(0, "ACL SETUSER app on >secret ~app:* +@read");
        await old.SendAsync(0, "CONFIG SET notify-keyspace-events Ex");

        target.Permissions = PermissionsOf("app", "~* +@read +del");
        var different = string.Concat((await PlanAsync(scene)).Warnings);
        target.Permissions = PermissionsOf("app", "~app:* +@read");
        target.Settings = new Dictionary<string, string> { ["notify-keyspace-events"] = "'Ex'" };
        var same = string.Concat((await PlanAsync(scene)).Warnings);

        Assert.Matches("notify-keyspace-events \"xE\".*may now run DEL.*new patterns of keys", different);
        Assert.DoesNotMatch("notify|wider", same);
    }

    [Fact]
    public async Task Read_ASentinelSet_FindsTheClientsOfAll_AndNoSentinelAtAMasqueradedAddress()
    {
        await using var set = await SentinelServers.StartAsync(Token);
        var id = await set.Nodes.AskSentinelAsync(set.AnySentinel, Token, "SENTINEL", "MYID");
        using var reader = await ConnectAsync(s_application, set.Servers[1], "EXISTS a");
        using var asker = await ConnectAsync(s_application, set.Sentinels[2], "PING");
        using var masqueraded = await ConnectAsync(
            AddressOfThisMachine(), set.Servers[0], $"CLIENT SETNAME sentinel-{id.Text[..8]}-pubsub");
        var seeds = ServerSeeds.From(new("") { Nodes = [set.AnySentinel] }, PodDirectory.Empty);

        var source = await InstallationReader.ReadAsync(new(), seeds, Token);

        var clients = source.Servers.SelectMany(server => server.Clients!).Where(client => client.Ip == "127.0.0.9");
        Assert.Equal(["exists", "ping"], clients.Select(client => client.LastCommand).Order());
        Assert.Equal(["127.0.0.1"], source.Servers.SelectMany(server => server.AnnouncedHosts).Distinct());
        Assert.Empty(source.Unreachable);
    }

    private static IPAddress AddressOfThisMachine() => NetworkInterface.GetAllNetworkInterfaces()
        .SelectMany(network => network.GetIPProperties().UnicastAddresses, (_, unicast) => unicast.Address)
        .Where(address => address.AddressFamily == AddressFamily.InterNetwork)
        .FirstOrDefault(address => !IPAddress.IsLoopback(address), IPAddress.Loopback);

    private static DeclaredLogin LoginOf(string user) =>
        new(user, IsAtSentinels: false, Generated: null, HasPrevious: false);

    private static Dictionary<string, CommandPermissions> PermissionsOf(string user, string rules) =>
        new() { [user] = CommandPermissions.Parse(rules) };

    private async Task<TakeoverPlan> PlanAsync(TakeoverScene scene) =>
        (await scene.Run.PlanAsync(TimeSpan.Zero, Token))!;

    /// <summary>Connects from an address, and sends commands whose replies have one line.</summary>
    private async Task<TcpClient> ConnectAsync(IPAddress from, RedisServer server, params string[] commands)
    {
        await using (var setup = await new ServerAccess().ConnectAsync(new("127.0.0.1", server.Port), Token))
            await setup.ExecuteManyAsync([RespCommand.Create("CONFIG", "SET", "protected-mode", "no")], Token);

        var client = new TcpClient(new IPEndPoint(from, 0));
        await client.ConnectAsync(IPAddress.Loopback, server.Port, Token);
        using var replies = new StreamReader(client.GetStream(), leaveOpen: true);
        foreach (var command in commands)
        {
            await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes($"{command}\r\n"), Token);
            await replies.ReadLineAsync(Token);
        }

        return client;
    }
}
