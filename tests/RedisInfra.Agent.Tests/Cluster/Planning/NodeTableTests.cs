using RedisInfra.Agent.Cluster.Planning;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

public sealed class NodeTableTests
{
    private const string A = "07c37dfeb235213a872192d90877d0cd55635b91";
    private const string B = "67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1";
    private const string Vars = "vars currentEpoch 7 lastVoteEpoch 7\n";

    [Theory]
    [InlineData("")]
    [InlineData("\n")]
    [InlineData("\0\0\0\0")]
    [InlineData(Vars)]
    [InlineData("vars currentEpoch 7 lastVoteEpoch 7 later 1 additions 2\n")]
    [InlineData(A + " 10.0.0.1:6379@16379 myself,mas")]
    public void Parse_NoLineOfANode_IsEmpty(string text) => Assert.Empty(NodeTable.Parse(text).Lines);

    [Theory]
    [InlineData("xyz 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-99")]
    [InlineData(A + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-")]
    public void Parse_AMalformedLine_DoesNotLookLikeANewMember(string line) =>
        Assert.Throws<FormatException>(() => NodeTable.Parse($"{line}\n{Vars}"));

    [Theory]
    [InlineData("10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-99 200")]
    [InlineData("10.0.0.1:6379@16379,a.example slave,fail?,nofailover " + B + " 0 0 1 connected")]
    [InlineData("fd00::1:6379@16379,a.example,tls-port=0,shard-id=" + B + " master,fail - 0 0 1 connected 5")]
    [InlineData(":0@0,,tls-port=0,shard-id=" + B + " master,noaddr - 0 0 0 connected")]
    [InlineData("10.0.0.1:6379@16379 noflags - 0 0 0 connected")]
    public void ToString_OfAParsedFile_IsTheSameText(string line)
    {
        var text = $"{A} {line}\n{Vars}";

        Assert.Equal(text, NodeTable.Parse(text, currentEpoch: 7).ToString());
    }

    [Theory]
    [InlineData("master - 0 1001 1 connected", false)]
    [InlineData("slave,nofailover - 0 1001 1 connected", false)]
    [InlineData("master - 0 1000 1 connected", true)]
    [InlineData("master,fail? - 0 1001 1 connected", true)]
    [InlineData("master,noaddr - 0 1001 1 connected", true)]
    [InlineData("master - 0 1001 1 disconnected", true)]
    public void Lost_AMember_OnlyIfItHasNotAnswered(string state, bool isLost)
    {
        var table = NodeTable.Parse($"{B} 10.0.0.2:6379@16379,b.example {state}");

        Assert.Equal(isLost, RejoinPlanner.Lost(table, sinceMilliseconds: 1000).Any());
    }

    [Theory]
    [InlineData("10.0.0.2:6379@16379 master", "10.0.0.1:6379@16380", true)]
    [InlineData("10.0.0.2:6379@16379 master", "10.0.0.1:6379@16379", false)]
    [InlineData("10.0.0.9:6379@16379 master", "10.0.0.1:6379@16380", false)]
    [InlineData("10.0.0.2:6379@16379 master,fail?", "10.0.0.1:6379@16380", false)]
    public void AreLinked_OnlyIfBothKnowTheCurrentAddresses(string peer, string selfAtPeer, bool areLinked)
    {
        const string Rest = "- 0 0 1 connected\n";
        var known = NodeTable.Parse($"{A} 10.0.0.1:6379@16380 myself,master {Rest}{B} {peer} {Rest}");
        var answer = NodeTable.Parse($"{B} 10.0.0.2:6379@16379 myself,master {Rest}{A} {selfAtPeer} master {Rest}");

        Assert.Equal(areLinked, RejoinPlanner.AreLinked(known.Lines[1], known, answer));
    }
}
