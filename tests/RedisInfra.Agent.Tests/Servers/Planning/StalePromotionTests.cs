using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class StalePromotionTests
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch;

    private static StalePromotion CutOff => StalePromotion.None.AsReplica(hasCurrentLink: false, isCutOff: true);

    [Fact]
    public void AsMaster_OnlyItsMasterHasDied_ReportsNothing() =>
        Assert.Null(StalePromotion.None.AsReplica(hasCurrentLink: false, isCutOff: false).AsMaster(s_now).At);

    [Fact]
    public void AsMaster_HasCaughtUpAfterTheCut_ReportsNothing() =>
        Assert.Null(CutOff.AsReplica(hasCurrentLink: true, isCutOff: true).AsMaster(s_now).At);

    [Fact]
    public void AsMaster_TheDelayHasEndedWithoutALink_ReportsThePromotionForAWhile()
    {
        var end = s_now + HealthReport.PromotionWindow;

        var promotion = CutOff.AsReplica(hasCurrentLink: false, isCutOff: false).AsMaster(s_now).AsMaster(end);

        Assert.Equal(s_now, promotion.Recent(end));
        Assert.Null(promotion.Recent(end.AddSeconds(1)));
    }
}
