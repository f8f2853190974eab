using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class PassphraseTests
{
    [Theory]
    [InlineData("s3://state", "", true)]
    [InlineData("azblob://state", "", true)]
    [InlineData("s3://state", "a passphrase", false)]
    [InlineData("s3://state", null, false)]
    [InlineData("file:///state", "", false)]
    [InlineData(null, "", false)]
    public void RefuseEmpty_NewStack_OnlyRefusesForASharedState(string? backend, string? passphrase, bool refuses) =>
        Assert.Equal(refuses, Passphrase.RefuseEmpty(backend, passphrase) is not null);
}
