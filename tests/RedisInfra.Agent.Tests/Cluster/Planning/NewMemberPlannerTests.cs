using RedisInfra.Agent.Cluster.Planning;

namespace RedisInfra.Agent.Tests.Cluster.Planning;

public sealed class NewMemberPlannerTests
{
    [Theory]
    [InlineData(",cache-0-0", "0-16383", true)]
    [InlineData(",cache-0-0", "0-5460", false)]
    [InlineData(",,tls-port=0", "0-16383", false)]
    public void CanRedirect_NeedsAllSlotsAndTheNamesOfTheirOwners(string name, string slots, bool expected)
    {
        var id = new string('a', 40);
        var nodes = NodeTable.Parse($"{id} 10.0.0.1:6379@16379{name} master - 0 0 1 connected {slots}");

        Assert.Equal(expected, NewMemberPlanner.CanRedirect(nodes));
    }
}
