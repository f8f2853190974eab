using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Agent.Adapters;

namespace RedisInfra.Agent.Tests.Adapters;

public sealed class PeerProtocolTests
{
    [Theory]
    [InlineData("running", true)]
    [InlineData("future", false)]
    public async Task Query_PeerIsNewer_IgnoresAFieldAndDropsAnUnknownValue(string phase, bool isAnswered)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(listener.LocalEndpoint, deadline.Token);
        using var peer = await listener.AcceptTcpClientAsync(deadline.Token);
        using var reader = new StreamReader(peer.GetStream());

        var query = PeerProtocol.QueryAsync(socket, new("a"), "key", deadline.Token);
        var question = (await reader.ReadLineAsync(deadline.Token))!;
        var answer = JsonNode.Parse(question[question.IndexOf('{')..])!;
        answer["message"]!["member"] = JsonNode.Parse(
            $$"""{ "host": "b", "phase": "{{phase}}", "term": { "number": 1, "master": "b" }, "future": 1 }""");
        var line = $"{answer.ToJsonString()}\n";
        var signature = Convert.ToHexString(HMACSHA256.HashData("key"u8, Encoding.UTF8.GetBytes(line)));
        await peer.GetStream().WriteAsync(Encoding.UTF8.GetBytes(signature + line), deadline.Token);

        Assert.Equal(isAnswered, await query is not null);
    }
}
