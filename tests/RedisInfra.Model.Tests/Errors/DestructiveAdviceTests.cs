using RedisInfra.Contract.Errors;
using RedisInfra.Model.Errors;

namespace RedisInfra.Model.Tests.Errors;

public class DestructiveAdviceTests
{
    private static readonly Dictionary<string, Func<string, Evidence, string>> s_adviceByStep = new()
    {
        ["FLUSHALL"] = DestructiveAdvice.EmptyServer,
        ["CLUSTER RESET"] = DestructiveAdvice.ResetMember,
        ["kubectl delete pod"] = DestructiveAdvice.DeletePod,
    };

    public static TheoryData<string> Steps => [.. s_adviceByStep.Keys];

    [Theory]
    [MemberData(nameof(Steps))]
    public void Advice_WithoutEvidence_SaysWhatIsUnknownInsteadOfTheStep(string step)
    {
        var advice = s_adviceByStep[step]("cache-1", Evidence.None);

        Assert.DoesNotContain(step, advice, StringComparison.OrdinalIgnoreCase);
        Assert.StartsWith("It isn't known whether", advice);
        Assert.Contains("cache-1", advice);
        Assert.Contains("docs/runbooks/delete-data.md#", advice);
    }

    [Theory]
    [MemberData(nameof(Steps))]
    public void Advice_WithEvidence_NamesTheStepAndTheEvidence(string step)
    {
        var advice = s_adviceByStep[step]("cache-1", Evidence.SeenCopy("cache-0"));

        Assert.Contains(step, advice);
        Assert.EndsWith("because cache-0 had a copy of the data when it was checked", advice);
    }

    [Fact]
    public void AllowLoss_Always_SaysWhatIsLost() => Assert.Equal(
        "To accept the loss of the 12 keys of cache-0, add change-3f9a12c0 to allowDataLoss",
        AgentAdvice.AllowLoss("the 12 keys of cache-0", "change-3f9a12c0"));
}
