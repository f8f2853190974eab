using System.Net;
using System.Net.Sockets;
using System.Text;
using Redis.Tests.Harness;
using RedisInfra.Contract.Pods;

namespace Redis.Tests.Sentinel;

/// <summary>A foreign replica announces a Service that leads to the master.</summary>
public sealed class FalseReplicaTests : SetTest
{
    [Fact]
    public async Task Sentinels_KnowTheMasterAsAReplica_ForgetThatAddress()
    {
        var master = await FillAsync();
        using var service = new TcpListener(IPAddress.Loopback, 0);
        service.Start();
        _ = ServeAsync(service, master);
        var port = ((IPEndPoint)service.LocalEndpoint).Port;

        await using (var replica = await master.ConnectAsync(PodLayout.ServerPort, Set.Deadline))
        {
            var handshake = $"*2\r\n$4\r\nAUTH\r\n${LocalPod.Password.Length}\r\n{LocalPod.Password}\r\n"
                + $"REPLCONF ip-address 127.0.0.1 listening-port {port}\r\n";
            await replica.WriteAsync(Encoding.UTF8.GetBytes(handshake), Set.Deadline);
            await replica.ReadExactlyAsync(new byte["+OK\r\n+OK\r\n".Length], Set.Deadline);
            await replica.WriteAsync("SYNC\r\n"u8.ToArray(), Set.Deadline);
            await Set.UntilAsync(IsKnownAsync);
        }

        await Set.UntilAsync(async () => !await IsKnownAsync());

        Assert.Contains(Set.Sentinels, sentinel => sentinel.Log.Contains("lists the master itself"));
        await Set.FormedAsync();
        await AllHaveAllAsync();

        async Task<bool> IsKnownAsync()
        {
            var lists = await Task.WhenAll(
                Set.Sentinels.Select(sentinel => Set.AskAsync(sentinel, "SENTINEL", "REPLICAS", SetServers.Name)));
            return lists.Any(list => list.Contains($"127.0.0.1:{port}"));
        }
    }

    /// <summary>Ends when the listener is disposed.</summary>
    private async Task ServeAsync(TcpListener service, LocalPod master)
    {
        while (true)
            _ = ForwardAsync(await service.AcceptSocketAsync(Set.Deadline), master);
    }

    private async Task ForwardAsync(Socket socket, LocalPod master)
    {
        await using var client = new NetworkStream(socket, ownsSocket: true);
        await using var server = await master.ConnectAsync(PodLayout.ServerPort, Set.Deadline);
        await Task.WhenAny(client.CopyToAsync(server, Set.Deadline), server.CopyToAsync(client, Set.Deadline));
    }
}
