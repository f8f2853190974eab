using System.Diagnostics;
using System.Net;
using Redis.Tests.Harness;
using RedisInfra.Admin.Cluster.Formation;
using RedisInfra.Admin.Cluster.Verification;
using RedisInfra.Admin.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using StackExchange.Redis;

namespace Redis.Tests.Cluster.Verification;

public sealed class MemberTunnelTests : IDisposable
{
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(120));

    public void Dispose() => _deadline.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task VerifyAsync_AnnouncedAddressesLeadNowhere_WritesAndReadsOnEveryShard(bool tls)
    {
        await using var pods = tls
            ? await PodLikeServers.StartWithTlsAsync(_deadline.Token)
            : await PodLikeServers.StartAsync(_deadline.Token);
        await new ClusterFormer(pods.Connections, pods.Desired).FormAsync(_deadline.Token);

        var report = await new ClusterCheck(pods.Connections, pods.Desired).VerifyAsync(_deadline.Token);

        Assert.Equal(3, report.ShardsWritten);
        await AssertNoClientIsLeftAsync(pods);
    }

    /// <summary>New addresses, or each has another one's: the tunnel still knows the old ones.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task RunAsync_MembersMovedSinceTheyWereAsked_WritesAndReadsOnEveryShard(bool isSwapped)
    {
        await using var pods = await PodLikeServers.StartAsync(_deadline.Token);
        var before = (await new ClusterFormer(pods.Connections, pods.Desired).FormAsync(_deadline.Token)).Observed;
        int[] old = [.. before.Live.Select(view => view.Self.Port)];
        await MoveAsync(pods, isSwapped ? [old[1], old[2], old[0]] : [.. old.Select(_ => FreePorts.Next())]);

        await using var tunnel = new MemberTunnel(pods.Connections, before);
        var shards = await new ClientCheck("cache", pods.Connections, tunnel, new VerificationOptions())
            .RunAsync(before, _deadline.Token);

        Assert.Equal(3, shards);
    }

    /// <summary>By default, the client starts over with a connection that has taken about three seconds.</summary>
    [Fact]
    public async Task VerifyAsync_TunnelsOpenSlowlyButInTime_WritesAndReadsOnEveryShard()
    {
        await using var pods = await PodLikeServers.StartAsync(_deadline.Token);
        var access = new ClusterAccess { ConnectTimeout = TimeSpan.FromSeconds(30) };
        await using var connections = new ClusterConnections(pods, access);
        await new ClusterFormer(connections, pods.Desired).FormAsync(_deadline.Token);
        pods.TunnelDelay = TimeSpan.FromSeconds(8);

        var report = await new ClusterCheck(connections, pods.Desired).VerifyAsync(_deadline.Token);

        Assert.Equal(3, report.ShardsWritten);
    }

    [Fact]
    public async Task RunAsync_AMemberDoesNotAnswer_SaysWhichAtTheDeadlineAndLeavesNoClient()
    {
        await using var pods = await PodLikeServers.StartAsync(_deadline.Token);
        var formed = await new ClusterFormer(pods.Connections, pods.Desired).FormAsync(_deadline.Token);
        var silent = pods.Desired.Members.ElementAt(1);
        pods.Of(silent).Suspend();
        var options = new VerificationOptions { ClientTimeout = TimeSpan.FromSeconds(1) };
        var start = Stopwatch.GetTimestamp();

        await using (var tunnel = new MemberTunnel(pods.Connections, formed.Observed))
        {
            var failed = await Assert.ThrowsAsync<StoppedException>(
                () => new ClientCheck("cache", pods.Connections, tunnel, options)
                    .RunAsync(formed.Observed, _deadline.Token));

            Assert.StartsWith("RI3021 Redis Cluster \"cache\": ", failed.Message);
            Assert.Contains($"shard of {silent.Name}: The operation has timed out.", failed.Message);
        }

        Assert.InRange(Stopwatch.GetElapsedTime(start), TimeSpan.Zero, TimeSpan.FromSeconds(30));
        pods.Of(silent).Continue();
        await AssertNoClientIsLeftAsync(pods);
    }

    [Fact]
    public async Task AClient_SpeaksResp3AndSubscribes()
    {
        await using var pods = await PodLikeServers.StartAsync(_deadline.Token);
        var formed = await new ClusterFormer(pods.Connections, pods.Desired).FormAsync(_deadline.Token);
        var seed = pods.Desired.Members.First();
        await using var tunnel = new MemberTunnel(pods.Connections, formed.Observed);
        using var client = await ClusterClient.ConnectAsync(
            new DnsEndPoint(seed.Host, seed.Port), null, nodes: 3, _deadline.Token, tunnel);
        var received = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        var news = RedisChannel.Literal("news");
        var subscriber = client.GetSubscriber();

        await subscriber.SubscribeAsync(news, (_, message) => received.TrySetResult(message!))
            .WaitAsync(_deadline.Token);
        await subscriber.PublishAsync(news, "hello").WaitAsync(_deadline.Token);

        Assert.Equal("hello", await received.Task.WaitAsync(_deadline.Token));
        Assert.All(client.GetServers(), server => Assert.Equal(RedisProtocol.Resp3, server.Protocol));
    }

    /// <summary>Until every member knows where the others are now.</summary>
    private async Task MoveAsync(PodLikeServers pods, int[] ports)
    {
        await pods.AnnounceAsync(ports, _deadline.Token);
        while (true)
        {
            var observed = await pods.Connections.ObserveAsync(pods.Desired, _deadline.Token);
            var owners = observed.Live.Select((view, i) => (view.Self.Id, Port: ports[i])).ToHashSet();
            if (observed.Live.All(view => view.Records.All(record => owners.Contains((record.Id, record.Port)))))
                return;
            await Task.Delay(20, _deadline.Token);
        }
    }

    /// <summary>A server may take a moment to see that a connection was closed.</summary>
    private async Task AssertNoClientIsLeftAsync(PodLikeServers pods)
    {
        foreach (var member in pods.Desired.Members)
        {
            while (true)
            {
                var clients = await pods.Connections.ExecuteAsync(
                    member, [RespCommand.Create("CLIENT", "LIST")], _deadline.Token);
                if (!clients[0].Text.Contains("redisinfra-verify"))
                    break;
                await Task.Delay(20, _deadline.Token);
            }
        }
    }
}
