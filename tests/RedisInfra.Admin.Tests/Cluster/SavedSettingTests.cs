using RedisInfra.Admin.Servers;

namespace RedisInfra.Admin.Tests.Cluster;

public sealed class SavedSettingTests
{
    [Theory]
    [InlineData("{title} {listen-addr} {server-mode}")]
    [InlineData("mine")]
    [InlineData("")]
    public void With_AnyTemplate_IsNotedOnceAndComesBack(string template)
    {
        var noted = SavedSetting.With(template);

        Assert.False(SavedSetting.Has(template));
        Assert.True(SavedSetting.Has(noted));
        Assert.Equal(noted, SavedSetting.With(noted));
        Assert.Equal(template, SavedSetting.Without(noted));
        Assert.Equal(template, SavedSetting.Without(template));
    }

    [Fact]
    public void Has_NoSuchSetting_IsFalse() => Assert.False(SavedSetting.Has(null));
}
