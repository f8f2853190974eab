using RedisInfra.Admin.Servers;

namespace RedisInfra.Admin.Tests.Servers;

public sealed class SavedSettingTests
{
    [Theory]
    [InlineData("{title} {listen-addr} {server-mode}")]
    [InlineData("mine")]
    [InlineData("")]
    public void With_AnyTemplate_IsNotedOnceAndComesBack(string template)
    {
        var noted = ReplicaMigrationMarker.With(template);

        Assert.False(ReplicaMigrationMarker.Has(template));
        Assert.True(ReplicaMigrationMarker.Has(noted));
        Assert.Equal(noted, ReplicaMigrationMarker.With(noted));
        Assert.Equal(template, ReplicaMigrationMarker.Without(noted));
        Assert.Equal(template, ReplicaMigrationMarker.Without(template));
    }

    [Fact]
    public void Has_NoSuchSetting_IsFalse() => Assert.False(ReplicaMigrationMarker.Has(null));
}
