using Moq;
using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Resp;
using RedisInfra.Admin.Sentinel;
using RedisInfra.Admin.Sentinel.Declared;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Sentinel.Declared;

namespace RedisInfra.Admin.Tests.Sentinel;

public sealed class SentinelSetStepsTests
{
    [Fact]
    public async Task Follow_InterruptedWhileWritesArePaused_EndsThePause()
    {
        using var interrupt = new CancellationTokenSource();
        var sent = new List<string>();
        var nodes = new Mock<INodes>();
        nodes.SetupGet(one => one.Time).Returns(TimeProvider.System);
        nodes.Setup(one => one.SendAsync(
                It.IsAny<Member>(), It.IsAny<IReadOnlyList<RespCommand>>(), default, It.IsAny<CancellationToken>()))
            .Returns(async (Member _, IReadOnlyList<RespCommand> commands, SendOptions _, CancellationToken token) =>
            {
                token.ThrowIfCancellationRequested();
                sent.Add(commands[0].Name);
                await interrupt.CancelAsync();
                return [RespValue.Bulk("OK")];
            });
        var steps = new SentinelSetSteps(new SentinelNodes(nodes.Object, nodes.Object), new SentinelSetOptions());

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => steps.RunAsync(null!, new SentinelSetStep.Follow("a:6379", "b:6379"), interrupt.Token));

        Assert.Equal(["CLIENT PAUSE", "CLIENT UNPAUSE"], sent);
    }
}
