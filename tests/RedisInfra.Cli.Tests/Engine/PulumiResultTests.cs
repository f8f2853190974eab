using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class PulumiResultTests
{
    [Fact]
    public void Refusal_PulumiHasDamagedItsState_NamesARepairForEachVersion()
    {
        const string Error = "error: snapshot integrity failure; refusing to use it: resource a's dependency b";

        var refusal = $"{new PulumiResult(Succeeded: false, "", Error).Refusal}";

        Assert.Contains(Error, refusal);
        Assert.Contains("pulumi state repair", refusal);
        Assert.Contains("redisinfra up --disable-integrity-checking", refusal);
    }
}
