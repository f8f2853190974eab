using RedisInfra.Model.Shared;

namespace RedisInfra.Model.Tests.Shared;

public sealed class SpellingTests
{
    [Theory]
    [InlineData("", "", 0)]
    [InlineData("shards", "shards", 0)]
    [InlineData("shrads", "shards", 1)]
    [InlineData("shard", "shards", 1)]
    [InlineData("kitten", "sitting", 3)]
    [InlineData("", "abc", 3)]
    public void Distance_TwoWords_CountsChanges(string left, string right, int distance)
    {
        Assert.Equal(distance, Spelling.Distance(left, right));
        Assert.Equal(distance, Spelling.Distance(right, left));
    }

    [Theory]
    [InlineData("Shards", "shards")]
    [InlineData("replicaPerShard", "replicasPerShard")]
    [InlineData("replicas", "replicasPerShard")]
    [InlineData("completelyElse", null)]
    public void Nearest_Word_IsWhatWasMeantOrNothing(string word, string? meant) =>
        Assert.Equal(meant, Spelling.Nearest(word, ["topology", "shards", "replicasPerShard"]));
}
