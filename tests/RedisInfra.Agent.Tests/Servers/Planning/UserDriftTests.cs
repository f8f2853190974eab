using RedisInfra.Agent.Servers.Planning;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class UserDriftTests
{
    [Theory]
    [InlineData("-@all +function|list +function|load", "-@all +function|load +function|list", false)]
    [InlineData("-@all +function|list +function|load", "-@all +function|list", true)]
    [InlineData("-@all +@read -get", "-@all -get +@read", true)]
    public void Drift_OrderOfRules_OnlyCountsIfItHasAMeaning(string before, string now, bool isDrift) =>
        Assert.Equal(isDrift, SetupWith(before).Drift(SetupWith(now)).Count > 0);

    private static ServerSetup SetupWith(string rules) =>
        new(new Dictionary<string, string> { ["app"] = $"user app on {rules}" }, new Dictionary<string, string>());
}
