using System.Net;
using System.Net.Sockets;
using Google.Protobuf;
using Pulumi.Rpc;

namespace StandIns.Pulumi.Tests.Rpc;

public sealed class RpcServerTests
{
    /// <summary>Kestrel checks its timeouts once a second.</summary>
    [Fact]
    public async Task Run_SilentEngine_KeepsItsConnection()
    {
        using var stop = new CancellationTokenSource();
        var port = new TaskCompletionSource<int>();
        var serving = new RpcServer((_, _, _) => Task.FromResult<IMessage?>(null), stop.Token).RunAsync(port.SetResult);
        using (var engine = new TcpClient())
        {
            await engine.ConnectAsync(IPAddress.Loopback, await port.Task);
            byte[] noSettings = [0, 0, 0, 4, 0, 0, 0, 0, 0];
            await engine.Client.SendAsync((byte[])[.. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8, .. noSettings]);

            using var silence = new CancellationTokenSource(TimeSpan.FromSeconds(3));
            await Assert.ThrowsAnyAsync<OperationCanceledException>(
                () => engine.GetStream().CopyToAsync(Stream.Null, silence.Token));
        }

        await stop.CancelAsync();
        await serving;
    }
}
