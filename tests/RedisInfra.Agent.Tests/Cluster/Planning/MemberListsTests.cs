using RedisInfra.Agent.Cluster.Planning;
using RedisInfra.Contract.Cluster;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

public class MemberListsTests
{
    [Fact]
    public void ReadAddresses_WrittenFile_HasTheSameAddresses()
    {
        ExternalAddress[] addresses = [new("cache-0", "lb.example"), new("cache-1", "nodes", "10.0.0.1", 30400, 30401)];

        Assert.Equal(addresses, MemberLists.ReadAddresses(MemberLists.Write(addresses)));
        Assert.Empty(MemberLists.ReadAddresses(""));
    }

    [Fact]
    public void ReadMembers_WrittenFile_TellsShardPeersFromOthers()
    {
        var file = MemberLists.Write(new ListedMember[] { new(0, "a"), new(0, "b"), new(1, "c") });

        var names = MemberNames.Create("b", MemberLists.ReadMembers(file));

        Assert.Equal(["a"], names.ShardPeers);
        Assert.Equal(["c"], names.Others);
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("""{"members":[{"host":"a"}]}""")]
    public void ReadMembers_MalformedFile_IsUnreadableAndNotEmpty(string file) =>
        Assert.Throws<IOException>(() => MemberLists.ReadMembers(file));
}
