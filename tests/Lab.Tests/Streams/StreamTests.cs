using System.Text;
using RedisInfra.Kubernetes;

namespace Lab.Tests.Streams;

public sealed class StreamTests(RedisPod pod) : IClassFixture<RedisPod>
{
    private const int Pings = 1000;
    private const int Bytes = 10_000_000;

    [LabFact]
    public async Task LogsAsync_Tail_GivesTheLastLines()
    {
        var log = await pod.Client.LogsAsync(RedisPod.Name, "redis", tailLines: 1);
        Assert.Contains("Ready to accept connections", log);
        Assert.Single(log.Trim().Split('\n'));
    }

    [LabFact]
    public async Task CanIAsync_Administrator_May() => Assert.True(
        await pod.Client.CanIAsync(new AccessQuestion("create", "pods", Subresource: "log"), default));

    [LabFact]
    public async Task PortForwardAsync_PipelinedPingsAndBulk_ComeBackWhole()
    {
        await using var tunnel = await pod.Client.PortForwardAsync(RedisPod.Name, 6379);
        await PipelineAsync(tunnel);
        await BulkAsync(tunnel);
    }

    [LabFact]
    public async Task PortForwardAsync_ManyAtOnce_KeepTheirBytesApart()
    {
        await Task.WhenAll(Enumerable.Range(0, 50).Select(async i =>
        {
            await using var tunnel = await pod.Client.PortForwardAsync(RedisPod.Name, 6379);
            for (var j = 0; j < 20; j++)
            {
                await tunnel.WriteAsync(Encoding.ASCII.GetBytes($"ECHO {i}-{j}\r\n"));
                var text = $"{i}-{j}";
                Assert.Equal($"${text.Length}\r\n{text}\r\n", await ReadAsync(tunnel, text.Length + 6));
            }
        }));
    }

    [LabFact]
    public async Task PortForwardAsync_NothingListens_ReadsSayWhy()
    {
        await using var tunnel = await pod.Client.PortForwardAsync(RedisPod.Name, 6399);
        var error = await Assert.ThrowsAsync<IOException>(() => tunnel.ReadAsync(new byte[10]).AsTask());
        Assert.Contains("refused", error.Message);
        var refused = await Assert.ThrowsAsync<KubeException>(() => pod.Client.PortForwardAsync("nobody", 6379));
        Assert.True(refused.IsNotFound);
    }

    private static async Task PipelineAsync(Stream stream)
    {
        var reading = ReadAsync(stream, Pings * 7);
        for (var i = 0; i < Pings; i++)
            await stream.WriteAsync("PING\r\n"u8.ToArray());

        Assert.Equal(string.Concat(Enumerable.Repeat("+PONG\r\n", Pings)), await reading);
    }

    private static async Task BulkAsync(Stream stream)
    {
        var value = new string('x', Bytes / 2) + new string('y', Bytes / 2);
        await stream.WriteAsync(Encoding.ASCII.GetBytes($"*3\r\n$3\r\nSET\r\n$3\r\nbig\r\n${Bytes}\r\n{value}\r\n"));
        Assert.Equal("+OK\r\n", await ReadAsync(stream, 5));
        await stream.WriteAsync("GET big\r\n"u8.ToArray());
        var header = $"${Bytes}\r\n";
        Assert.True($"{header}{value}\r\n" == await ReadAsync(stream, header.Length + Bytes + 2));
    }

    private static async Task<string> ReadAsync(Stream stream, int count)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var bytes = new byte[count];
        await stream.ReadExactlyAsync(bytes, limit.Token);
        return Encoding.ASCII.GetString(bytes);
    }
}
