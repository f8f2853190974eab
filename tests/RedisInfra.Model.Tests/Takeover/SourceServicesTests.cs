using static RedisInfra.Model.Tests.Takeover.ProxiedSource;

namespace RedisInfra.Model.Tests.Takeover;

public class SourceServicesTests
{
    [Theory]
    [InlineData("10.96.0.1")]
    [InlineData("announce-0.shop.svc")]
    public void ServicesOf_AReleaseWithSeveralProxies_HasTheSourcesProxy_AndNoAnnouncedService(string announced)
    {
        var source = new ProxiedSource { Announced = announced, AtMaster = [From(OAuthIp)] }.Source;

        Assert.Equal(["master", "sentinels", "haproxy"], ProxiedSource.Directory.ServicesOf(source));
    }

    [Theory]
    [InlineData("announce-0", "the source announces it")]
    [InlineData("login", "the proxy oauth2-proxy-0")]
    public void Plan_AnAliasThatIsNotForRedisClients_IsRefusedDespiteConsent(string alias, string reason)
    {
        var plan = new ProxiedSource { Alias = alias }.Plan(allowClientChanges: true);

        Assert.Matches($"^RI8010 .*{reason}", $"{Assert.Single(plan.Refusals)}");
    }

    [Fact]
    public void Plan_AnAliasOfUnrelatedProxies_Warns_AndNamesTheForgottenProxy()
    {
        var warnings = string.Concat(new ProxiedSource { Alias = "jobs", AtMaster = [] }.Plan().Warnings);

        Assert.Contains("nothing shows that the proxies of the Service jobs", warnings);
        Assert.Contains("the Service haproxy isn't in serviceAliases", warnings);
    }
}
