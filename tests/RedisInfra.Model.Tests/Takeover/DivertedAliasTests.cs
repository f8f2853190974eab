using RedisInfra.Model.Takeover.Services;

namespace RedisInfra.Model.Tests.Takeover;

public sealed class DivertedAliasTests
{
    [Fact]
    public void Refusal_ItsCode_AllowsOnlyThisSwitch()
    {
        var diverted = new DivertedAlias("prod/shop-redis-master", ["shop-redis-master-0"], Version: "17");
        var refusal = diverted.Refusal("orders", allowed: "")!;
        var code = refusal.Remedy.Split(' ').First(word => word.StartsWith("change-", StringComparison.Ordinal));
        var divertedAgain = diverted with { Version = "42" };

        Assert.Equal("RI8016", refusal.Code);
        Assert.Null(diverted.Refusal("orders", code));
        Assert.NotNull(divertedAgain.Refusal("orders", code));
    }
}
