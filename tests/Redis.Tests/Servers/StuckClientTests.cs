using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Servers;

/// <summary>Pipelines that a pause of writes holds back, as a backup's pause does.</summary>
public sealed class StuckClientTests
{
    private static readonly byte[] s_write = RespCommand.Create("SET", "key", new string('x', 1000)).Encoded.ToArray();

    [PinnedServersTheory]
    [InlineData(TestServers.Valkey91, true)]
    [InlineData(TestServers.Redis88, false)]
    public async Task Pause_HoldsALargePipelineBack_ItsClientDoesNotHang_AndOthersStay(string version, bool hasBug)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(90));
        await using var pod = new LocalPod(version);
        await pod.StartAsync(RedisPersistence.Rdb(), deadline.Token);
        using var pipeliner = await ConnectAsync();
        using var writer = await ConnectAsync();
        using var slowSender = await ConnectAsync();
        await slowSender.BaseStream.WriteAsync(s_write.AsMemory(..500), deadline.Token);
        await pod.UntilAsync(async () => (await SendAsync("CLIENT", "LIST")).Contains(" idle=4 "), deadline.Token);

        await SendAsync("CLIENT", "PAUSE", "60000", "WRITE");
        await writer.BaseStream.WriteAsync(s_write, deadline.Token);
        byte[] pipeline = [.. Enumerable.Repeat(s_write, 10).SelectMany(bytes => bytes)];

        // The bug needs a read that ends in the middle of a command, as reads of large pipelines usually do.
        await pipeliner.BaseStream.WriteAsync(pipeline.AsMemory(..1500), deadline.Token);
        await pod.UntilAsync(async () => (await SendAsync("INFO")).Contains("blocked_clients:2"), deadline.Token);
        await pipeliner.BaseStream.WriteAsync(pipeline.AsMemory(1500..), deadline.Token);
        await SendAsync("PING");
        await SendAsync("CLIENT", "UNPAUSE");

        var replies = 0;
        while (replies < 10 && await pipeliner.ReadLineAsync(deadline.Token) is not null)
            replies++;
        Assert.Equal(hasBug, replies < 10);
        await slowSender.BaseStream.WriteAsync(s_write.AsMemory(500..), deadline.Token);
        Assert.Equal("+OK", await slowSender.ReadLineAsync(deadline.Token));
        Assert.Equal("+OK", await writer.ReadLineAsync(deadline.Token));

        async Task<string> SendAsync(params string[] words) =>
            (await pod.SendAsync(deadline.Token, RespCommand.Create(words)))[0].Text;

        async Task<StreamReader> ConnectAsync()
        {
            var client = new StreamReader(await pod.ConnectAsync(PodLayout.ServerPort, deadline.Token), Encoding.ASCII);
            await client.BaseStream.WriteAsync(RespCommand.Create("AUTH", LocalPod.Password).Encoded, deadline.Token);
            Assert.Equal("+OK", await client.ReadLineAsync(deadline.Token));
            return client;
        }
    }
}
