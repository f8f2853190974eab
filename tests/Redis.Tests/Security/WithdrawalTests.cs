using System.Text.Json.Nodes;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Security;

/// <summary>What an agent does with passwords that come and go, and with denied commands.</summary>
[Trait("Category", "Default")]
public sealed class WithdrawalTests : AgentTest
{
    private const string First = "the-first-password", Second = "the-second-password";
    private static readonly PasswordSource s_source = new("app", "shop", "redis");
    private static readonly string s_other = UserLines.Format("other", "+ping", First);

    [Theory]
    [InlineData($"{Second} {First}", "+ping +get", true)]
    [InlineData(Second, "+ping", false)]
    [InlineData(First, "+ping off", false)]
    public async Task Reload_OnlyDisconnectsAUserThatLosesAPassword(string passwords, string rules, bool staysOpen)
    {
        Pod.Mount(UserLines.Format("app", "+ping", First) + s_other);
        await StartAsync();
        await using var app = await LogInAsync("app", First);
        await using var other = await LogInAsync("other", First);

        var revision = Pod.Mount(UserLines.Format("app", rules, passwords.Split(' ')) + s_other);

        Assert.Equal(AgentReply.Done, await CallAsync(new AgentCall.Reload(revision)));
        Assert.Equal((staysOpen, true), (await IsOpenAsync(app), await IsOpenAsync(other)));
    }

    [Fact]
    public async Task Agent_DiesAfterTheServerHasTheNewPassword_StillDisconnects()
    {
        Pod.Mount(UserLines.Format("app", "+ping", First));
        await StartAsync();
        await using var app = await LogInAsync("app", First);

        // This is what the agent leaves if it dies between its two commands.
        Signals.KillGroup(Pod.Agent!);
        Pod.Mount(UserLines.Format("app", "+ping", Second));
        await AskAsync("ACL", "SETUSER", "app", "resetpass", $">{Second}");
        var file = Pod.PathOf($"{PodLayout.RunFolder}/agent.json");
        var state = JsonNode.Parse(await File.ReadAllTextAsync(file, Deadline))!;
        state["usersToDisconnect"] = new JsonArray("app", "deleted");
        await File.WriteAllTextAsync(file, state.ToJsonString(), Deadline);
        await Pod.StartAgentAsync(Deadline);

        await Pod.UntilAsync(async () => !await IsOpenAsync(app), Deadline);
    }

    [Fact]
    public async Task Secret_Rotates_AddsThePassword_UntilARevisionWithdrawsIt()
    {
        const string Third = "the-third-password";
        Mount(s_source, declared: First);
        await StartAsync();

        Pod.MountPassword(s_source.Path, Second);
        await UntilAcceptedAsync(Second);
        await using var app = await LogInAsync("app", Second);
        Pod.MountPassword(s_source.Path, "short");
        await CallAsync(new AgentCall.Reload(Mount(s_source, declared: First)));
        Assert.StartsWith("NOAUTH", await AskAsAsync("app", "short", "PING"));
        Pod.MountPassword(s_source.Path, Third);
        await UntilAcceptedAsync(Third);

        Assert.True(await IsOpenAsync(app));
        Assert.Equal(3, (await CallAsync(new AgentCall.CheckHealth())).Health!.ValidPasswords!["app"]);
        await CallAsync(new AgentCall.Reload(Mount(s_source with { Revision = "2" }, declared: Third)));
        Assert.False(await IsOpenAsync(app));
        Assert.StartsWith("NOAUTH", await AskAsAsync("app", Second, "PING"));
        Assert.Equal("PONG", await AskAsAsync("app", Third, "PING"));
    }

    [Fact]
    public async Task Health_DeniedCommand_IsReportedUntilTheRulesChange()
    {
        Pod.Mount(UserLines.Format("app", "~a +get", First));
        await StartAsync();
        await AskAsAsync("app", First, "CONFIG", "GET", "hz");
        await AskAsAsync("app", First, "GET", "a-secret-name");

        Assert.Equal([new("app", "config|get")], await DeniedAsync());

        await CallAsync(new AgentCall.Reload(Pod.Mount(UserLines.Format("app", "~a +@all", First))));
        Assert.Null(await DeniedAsync());

        async Task<IReadOnlyList<DeniedCommand>?> DeniedAsync() =>
            (await CallAsync(new AgentCall.CheckHealth())).Health!.DeniedCommands;
    }

    private string Mount(PasswordSource source, string declared) => Pod.Mount(
        UserLines.Format("app", "+ping", declared),
        others: (PasswordSources.File, Document.Write(new PasswordSources([source]))));

    private Task UntilAcceptedAsync(string password) =>
        Pod.UntilAsync(async () => await AskAsAsync("app", password, "PING") == "PONG", Deadline);

    private Task<RespConnection> LogInAsync(string user, string password) => RespConnection.ConnectAsync(
        new()
        {
            Name = Pod.Address,
            Connect = token => Pod.ConnectAsync(PodLayout.ServerPort, token),
            User = user,
            Password = password,
        },
        Deadline);

    private async Task<bool> IsOpenAsync(RespConnection connection) =>
        await Record.ExceptionAsync(() => connection.ExecuteAsync(Deadline, "PING")) is not RedisConnectionException;
}
