using RedisInfra.Admin.Cluster.Verification;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Admin.Tests.Cluster.Verification;

public sealed class AddressMapTests
{
    private static readonly string s_a = new('a', 40);
    private static readonly string s_b = new('b', 40);

    [Fact]
    public void Of_MemberWithAName_IsFoundByAllItsAddresses()
    {
        var map = AddressMap.Create(new(
            [View("a", $"{s_a} 10.0.0.1:6379@16379,a.announced myself,master - 0 0 1 connected")]));

        Assert.Equal("a", map[new("a.declared", 6379)].Name);
        Assert.Equal("a", map[new("10.0.0.1", 6379)].Name);
        Assert.Equal("a", map[new("a.announced", 6379)].Name);
    }

    /// <summary>b moved to 10.0.0.3 and a to where b was; b hasn't heard of a's move yet, and a has lost b.</summary>
    [Fact]
    public void Of_AMemberHasAnothersOldAddress_IsFoundThereInItsPlace()
    {
        var map = AddressMap.Create(new(
        [
            View("b", $"{s_b} 10.0.0.3:6379@16379 myself,master - 0 0 2 connected",
                $"{s_a} 10.0.0.1:6379@16379 master,fail? - 0 0 1 disconnected"),
            View("a", $"{s_a} 10.0.0.2:6379@16379 myself,master - 0 0 1 connected",
                $"{s_b} 10.0.0.2:6379@16379 master - 0 0 2 connected"),
        ]));

        Assert.Equal("a", map[new("10.0.0.1", 6379)].Name);
        Assert.Equal("a", map[new("10.0.0.2", 6379)].Name);
        Assert.Equal("b", map[new("10.0.0.3", 6379)].Name);
    }

    private static NodeView View(string name, params string[] lines) =>
        new NodeView.Live(new Member(name, 0, 0, $"{name}.declared", 6379),
            ClusterNodesText.Parse(string.Join('\n', lines)), true, 0, true, "7.0.15", 15000, 0);
}
