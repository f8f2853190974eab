using RedisInfra.Kubernetes.Agents;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Kubernetes.Tests.Agents;

public sealed class ScriptCallsTests
{
    [Theory]
    [InlineData("Could not connect to Redis at 127.0.0.1:6379: Connection refused", typeof(ServerData.Stopped))]
    [InlineData("NOAUTH Authentication required.", typeof(ServerData.Silent))]
    [InlineData("role:master\r\n", typeof(ServerData.Silent))]
    [InlineData("", typeof(ServerData.Silent))]
    public void Describe_NoWholeAnswer_IsStoppedOnlyIfNothingListens(string output, Type expected) =>
        Assert.IsType(expected, ServerData.Of(ScriptCalls.Reply(new AgentCall.Describe(), 1, output)));

    [Theory]
    [InlineData("60 1", true)]
    [InlineData("", false)]
    public void Describe_Settings_AreRead(string save, bool saves)
    {
        var output = $"role:master\r\n\nsave\n{save}\ndatabases\n16\nend\n";

        Assert.Equal(new(output, "", saves, 16), ScriptCalls.Reply(new AgentCall.Describe(), 0, output).Server);
    }

    [Fact]
    public void FindDrift_Lines_AreChanges() => Assert.Equal(
        [new(true, "app"), new(false, "save"), new ManualChange(false, "maxmemory", "1")],
        ScriptCalls.Reply(new AgentCall.FindDrift(), 0, "user app\nuser app\nsetting save\nunsafe maxmemory 1").Drift);
}
