namespace RedisInfra.Components.Tests.Security;

public sealed class AclUserTests
{
    private const string Denied = "-sync -psync -replicaof -slaveof";

    [Theory]
    [InlineData("~* +@all", $"~* +@all {Denied}")]
    [InlineData("~a) (+@all ~b) (+sync)", $"~a) (+@all ~b {Denied}) (+sync {Denied}) {Denied}")]
    public async Task AtServers_Takeover_DeniesReplicationInEverySelector(string declared, string expected)
    {
        var args = new RedisStandaloneArgs
        {
            Users = [new() { Name = "default", Rules = declared }],
            Takeover = new() { Service = "old" },
        };

        var rules = AclUser.AtServers(args, "default", password: null).Rules;

        Assert.Equal($"{expected} {AclUser.RefreshSelector}", await Inputs.KnownAsync<string>(rules));
    }

    [Fact]
    public async Task Check_EntriesThatContradictOtherSettings_AreAllRefused()
    {
        var secret = new RedisSecretKeyArgs { Name = "shop", Key = "redis" };
        var found = RedisStandaloneRules.Check("a", new()
        {
            DefaultUser = false,
            PasswordSecret = secret,
            Users =
            [
                new() { Name = "default", PasswordSecret = secret },
                new() { Name = "app", Password = "a-password-of-some-length", PasswordSecret = secret },
            ],
        });

        Assert.Equal(
            ["Users[\"default\"]", "Users[\"app\"].PasswordSecret", "Users[\"default\"]", "PasswordSecret"],
            (await found.AllAsync()).Select(finding => finding.Argument));
    }
}
