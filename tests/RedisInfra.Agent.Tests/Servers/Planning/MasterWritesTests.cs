using RedisInfra.Agent.Servers.Planning;

namespace RedisInfra.Agent.Tests.Servers.Planning;

public sealed class MasterWritesTests
{
    private static readonly HistorySample s_sample = new("a", Offset: 100, Changes: 5);

    [Fact]
    public void Between_OnlyPingsASaveOrARestart_IsNoWrite()
    {
        Assert.Null(MasterWrites.Between(s_sample, s_sample with { Offset = 114 }));
        Assert.Null(MasterWrites.Between(s_sample, s_sample with { Changes = 0 }));
        Assert.Null(MasterWrites.Between(s_sample, new("b", Offset: 0, Changes: 9)));
    }

    /// <summary>At the offset 150, the successor may only lack a ping.</summary>
    [Theory]
    [InlineData("a", 40, 160)]
    [InlineData("a", 100, 100)]
    [InlineData("a", 150, 0)]
    [InlineData("b", 40, 0)]
    public void BytesMissingFrom_CountsOnlyACertainLoss(string previousId, long previousOffset, long bytes)
    {
        var writes = MasterWrites.Between(s_sample, new("a", Offset: 200, Changes: 6))!;

        Assert.Equal(bytes, writes.BytesMissingFrom(previousId, previousOffset));
    }
}
