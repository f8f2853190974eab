using Pulumi;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Security;

public sealed class PasswordRulesTests
{
    [Theory]
    [InlineData("short", false, "RI2011", null)]
    [InlineData("", false, "RI2011", null)]
    [InlineData("short", true, null, "^RI2395 .* has only 5")]
    [InlineData("", true, null, "^RI2395 .* is empty")]
    [InlineData("a-long-enough-password", true, null, null)]
    public async Task Check_WeakPassword_NeedsTheChoice_AndThenWarns(
        string password, bool allows, string? error, string? warning)
    {
        var set = new RedisSentinelArgs { SentinelPassword = password, AllowWeakPasswords = allows };
        var server = new RedisStandaloneArgs { Password = password, AllowWeakPasswords = allows };
        var pool = Twemproxy.Variants.Default();
        (pool.Password, pool.AllowWeakPasswords) = (password, allows);
        (Violations Errors, Violations Warnings)[] all =
        [
            (RedisSentinelRules.Check("a", set), RedisSentinelRules.WarnOfAttacks(set, new("a"))),
            (RedisStandaloneRules.Check("a", server), SecurityWarnings.Check(server, new("a"))),
            (TwemproxyPoolRules.Check("a", pool), TwemproxyPoolRules.Warn("a", pool)),
        ];

        foreach (var (errors, warnings) in all)
        {
            var refusal = (await errors.AllAsync()).SingleOrDefault();
            Assert.Equal(error, refusal?.Code);
            Assert.Contains("AllowWeakPasswords", refusal?.Remedy ?? "AllowWeakPasswords");
            var found = (await warnings.AllAsync()).SingleOrDefault(one => one.Code[..5] == "RI239");
            Assert.Matches(warning ?? "^$", $"{found}");
        }
    }

    [Theory]
    [InlineData("", "old")]
    [InlineData("new", "")]
    public async Task Check_APasswordAndNoneAtOnce_IsRefused(string password, string previous)
    {
        var found = RedisStandaloneRules.Check(
            "a", new() { Password = password, PreviousPassword = previous, AllowWeakPasswords = true });

        Assert.Equal(["RI2020 PreviousPassword"], (await found.AllAsync()).Places());
    }

    [Fact]
    public async Task Check_EmptyPasswordOfAUserOrInvalidMasterName_IsRefusedAnyway()
    {
        var found = RedisSentinelRules.Check("a", new()
        {
            AllowWeakPasswords = true,
            MasterName = "my master",
            Users = [new() { Name = "app", Rules = "+get", Password = "" }],
        });

        Assert.Equal(["RI2003 MasterName", "RI2011 Users[\"app\"].Password"], (await found.AllAsync()).Places());
    }

    [Fact]
    public async Task Declare_WithoutAPassword_OnlyOpensTheDefaultUser()
    {
        Output<string>? connection = null;

        var run = await ClusterRun.OfAsync(() => connection = new RedisSentinel(
            "a", new() { Password = "", AllowWeakPasswords = true, MasterName = "mymaster" }).SentinelConnectionString);

        var secret = run.Mocks.Requests.Single(request => request.Type == "redisinfra:index:Credentials");
        Assert.All(
            ((IReadOnlyDictionary<string, object>)secret.Inputs["users"]).Values,
            lines => Assert.StartsWith(
                "user default ", Assert.Single($"{lines}".Split('\n'), line => line.Contains("nopass"))));
        Assert.EndsWith(":26379,serviceName=mymaster,keepAlive=10", await Inputs.KnownAsync<string>(connection!));
    }
}
