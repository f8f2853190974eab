using RedisInfra.Cli.Connect;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Tests.Connect;

public sealed class ConnectionTests
{
    [Fact]
    public async Task Send_ServerClosesAfterShutdown_IsOk() =>
        Assert.Equal("OK", (await SendToClosingPodAsync("shutdown", isProxy: false)).Text);

    [Theory]
    [InlineData("PING", false)]
    [InlineData("SHUTDOWN", true)]
    public async Task Send_PodClosesForAnotherReason_Fails(string command, bool isProxy) =>
        await Assert.ThrowsAsync<IOException>(() => SendToClosingPodAsync(command, isProxy));

    private static async Task<RespValue> SendToClosingPodAsync(string command, bool isProxy)
    {
        await using var connection = new Connection("q-0", Stream.Null, isProxy);
        return await connection.SendAsync(RespCommand.Create(command), CancellationToken.None);
    }
}
