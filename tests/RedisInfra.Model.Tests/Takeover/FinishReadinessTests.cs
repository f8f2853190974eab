using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Leftovers;

namespace RedisInfra.Model.Tests.Takeover;

public class FinishReadinessTests
{
    [Fact]
    public void Check_HealthyDeployment_OnlyAcceptsTheStagesAfterTheSwitch() => Assert.Equal(
        [TakeoverStage.Switched, TakeoverStage.Finishing, TakeoverStage.Finished],
        Enum.GetValues<TakeoverStage>().Where(stage => FinishReadiness.Check("orders", stage, []).Count == 0));

    [Theory]
    [InlineData(HealthLevel.AtRisk, false)]
    [InlineData(HealthLevel.Unknown, true)]
    [InlineData(HealthLevel.Failing, true)]
    public void Check_Finding_RefusesByItsLevel(HealthLevel level, bool isRefused)
    {
        var finding = new Finding(level, HealthErrors.ObjectsUnchecked.At("orders"));

        Assert.Equal(isRefused, FinishReadiness.Check("orders", TakeoverStage.Switched, [finding]).Count > 0);
    }

    [Fact]
    public void Check_OldServerReturnsAfterAnInterruption_Refuses()
    {
        var progress = At(TakeoverStage.Finishing) with { Source = new() { Writable = [new("old-0", 6379)] } };

        Assert.Equal("RI8045", FinishReadiness.Check("orders", TakeoverStage.Finishing, progress.Findings())[0].Code);
    }

    [Fact]
    public void Check_RecordIsLost_Refuses()
    {
        var refusals = FinishReadiness.Check("orders", TakeoverStage.Switched, At(TakeoverStage.Switched).Findings());

        Assert.Equal(["RI8045", "RI5010"], refusals.Select(refusal => refusal.Code));
    }

    private static TakeoverProgress At(TakeoverStage stage) => new(new("prod"), new("old", stage, default!, []), new());
}
