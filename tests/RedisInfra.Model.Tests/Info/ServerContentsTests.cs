using RedisInfra.Contract.Sentinel;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Info;

public sealed class ServerContentsTests
{
    [Theory]
    [InlineData("loading:0\nnumber_of_libraries:0\nnumber_of_functions:0\nnumber_of_cached_scripts:3", false)]
    [InlineData("db7:keys=1,expires=0", true)]
    [InlineData("number_of_libraries:1", true)]
    [InlineData("number_of_functions:1", true)]
    [InlineData("loading:1", true)]
    public void HasData_KeysFunctionsOrLoading_IsTrue(string info, bool hasData) =>
        Assert.Equal(hasData, InfoText.Parse(info).Contents.HasData);

    [Fact]
    public void HasData_WithoutItsFunctions_StillCountsLoading()
    {
        var contents = InfoText.Parse("loading:1\nnumber_of_libraries:1").Contents with { HasFunctions = false };

        Assert.True(contents.HasData);
    }

    /// <summary>Otherwise a member with a note or with unread files could pass for a copy of the keys.</summary>
    [Theory]
    [InlineData("loading:1", Contents.Nothing)]
    [InlineData("number_of_libraries:1", Contents.Functions)]
    [InlineData("number_of_libraries:1\ndb0:keys=1", Contents.Keys)]
    public void MemberReport_OfASentinelSet_OnlyRanksWhatTheServerHasLoaded(string info, Contents expected) =>
        Assert.Equal(expected, MemberReport.From("host", InfoText.Parse(info)).Contents);
}
