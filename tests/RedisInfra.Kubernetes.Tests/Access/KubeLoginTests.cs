using System.Net.WebSockets;
using System.Text;
using Microsoft.AspNetCore.Http;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes.Tests.Access;

public sealed class KubeLoginTests
{
    [Fact]
    public async Task ConnectAsync_TokenAndCa_AreUsed()
    {
        var seen = new List<string>();
        await using var server = await TlsServer.StartAsync(request =>
        {
            seen.Add($"{request.Request.Protocol} {request.Request.Path} {request.Request.Headers.Authorization}");
            return request.Response.WriteAsync("""{"gitVersion":"v1"}""");
        });
        await using var client = await KubeClient.ConnectAsync(new KubeTarget(server.Kubeconfig("token: 123")));
        Assert.Equal("v1", (string?)(await client.GetVersionAsync(default))["gitVersion"]);
        Assert.Equal(["HTTP/2 /version Bearer 123", "HTTP/2 /version Bearer 123"], seen);
    }

    [Theory]
    [InlineData(-2)]
    [InlineData(0)]
    [InlineData(72)]
    public async Task ConnectAsync_ServerSendsItsTime_KnowsTheClockOffset(int hours)
    {
        await using var server = await TlsServer.StartAsync(request =>
        {
            request.Response.Headers.Date = $"{TimeProvider.System.GetUtcNow().AddHours(hours):R}";
            return request.Response.WriteAsync("{}");
        });

        await using var client = await KubeClient.ConnectAsync(new KubeTarget(server.Kubeconfig("token: 123")));

        Assert.Equal(hours, (int)Math.Round(client.ClockOffset.TotalHours));
    }

    [Fact]
    public async Task ConnectAsync_ClientCertificateAndImpersonation_AreUsed()
    {
        var seen = "";
        await using var server = await TlsServer.StartAsync(request =>
        {
            seen = $"{request.Connection.ClientCertificate?.Subject}: {string.Join("; ", request.Request.Headers
                .Where(h => h.Key.StartsWith("Impersonate", StringComparison.OrdinalIgnoreCase))
                .Select(h => $"{h.Key.ToLowerInvariant()} {h.Value}").Order(StringComparer.Ordinal))}";
            return request.Response.WriteAsync("{}");
        });
        var (certificate, key) = server.Issue("jane");
        await using var client = await KubeClient.ConnectAsync(new KubeTarget(server.Kubeconfig(
            $"client-certificate-data: {certificate}, client-key-data: {key}, as: joe, as-groups: [a], "
            + "as-user-extra: {team: [x]}")));
        Assert.Equal("CN=jane: impersonate-extra-team x; impersonate-group a; impersonate-user joe", seen);
    }

    [Fact]
    public async Task ConnectAsync_CertificateOfAnotherServer_IsRefusedUnlessNamed()
    {
        await using var server = await TlsServer.StartAsync(
            request => request.Response.WriteAsync(request.Request.Host.Host), "api.example");
        var refused = await RefusedAsync(server.Kubeconfig("token: t"));
        Assert.Matches($"^RI4005 context \"c\": .* {server.Url} ", refused);
        Assert.Contains("RemoteCertificateNameMismatch", refused);
        var named = server.Kubeconfig("token: t", "tls-server-name: api.example");
        await using var client = await KubeClient.ConnectAsync(new KubeTarget(named));
        await using var stranger = await TlsServer.StartAsync(request => request.Response.WriteAsync("{}"));
        refused = await RefusedAsync(server.Kubeconfig("token: t").Replace(server.Url, stranger.Url));
        Assert.Contains("certificate chain", refused);
    }

    [Fact]
    public async Task PortForwardAsync_ProxyUrl_RequestsAndSocketsGoThroughIt()
    {
        await using var server = await TlsServer.StartAsync(EchoAsync);
        using var proxy = new ConnectProxy();
        await using var client = await KubeClient.ConnectAsync(new KubeTarget(
            server.Kubeconfig("token: t", $"proxy-url: \"http://me:pa%20ss@127.0.0.1:{proxy.Port}\"")));
        await using var tunnel = await client.PortForwardAsync("p", 6379);
        await tunnel.WriteAsync("hello"u8.ToArray());
        var answer = new byte[5];
        await tunnel.ReadExactlyAsync(answer);
        Assert.Equal("hello", Encoding.ASCII.GetString(answer));
        Assert.Equal(2, proxy.Asked.Count);
        Assert.All(proxy.Asked, asked => Assert.StartsWith($"CONNECT {new Uri(server.Url).Authority}", asked));
    }

    [Fact]
    public async Task PortForwardAsync_ReadIsCancelled_ItEnds()
    {
        await using var server = await TlsServer.StartAsync(EchoAsync);
        await using var client = await KubeClient.ConnectAsync(new KubeTarget(server.Kubeconfig("token: t")));
        await using var tunnel = await client.PortForwardAsync("p", 6379);
        using var cancel = new CancellationTokenSource();
        var read = tunnel.ReadAsync(new byte[1], cancel.Token).AsTask();
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => read.WaitAsync(TimeSpan.FromSeconds(30)));
    }

    [Theory]
    [InlineData(StatusCodes.Status401Unauthorized, "^RI4006 context \"c\": .* {0} .*: 401 Unauthorized")]
    [InlineData(StatusCodes.Status503ServiceUnavailable, "^RI4005 context \"c\": .* {0} .*: no upstream")]
    public async Task ConnectAsync_ServerRefuses_SaysWhy(int status, string pattern)
    {
        await using var server = await TlsServer.StartAsync(request =>
        {
            request.Response.StatusCode = status;
            return request.Response.WriteAsync("no upstream");
        });
        Assert.Matches(
            string.Format(null, pattern, server.Url), await RefusedAsync(server.Kubeconfig("token: secret")));
    }

    [Fact]
    public async Task ConnectAsync_NobodyListens_SaysSo()
    {
        const string Away = """
            {"clusters": [{"name": "k", "cluster": {"server": "http://127.0.0.1:1"}}], "current-context": "c",
             "contexts": [{"name": "c", "context": {"cluster": "k"}}]}
            """;
        var refused = await RefusedAsync(Away);
        Assert.Matches("^RI4005 context \"c\": .* http://127.0.0.1:1 .*: Connection refused", refused);
    }

    [Fact]
    public async Task ConnectAsync_BrokenUser_SaysSo()
    {
        await using var server = await TlsServer.StartAsync(request => request.Response.WriteAsync("{}"));
        const string Start = "RI4002 context \"c\": The entries for its cluster and user can't be read: ";
        Assert.StartsWith(
            Start, await RefusedAsync(server.Kubeconfig("client-certificate: /none/c, client-key: /none/k")));
        Assert.StartsWith(
            Start + "as-groups has 2 values; only one can be sent",
            await RefusedAsync(server.Kubeconfig("as: joe, as-groups: [a, b]")));
    }

    internal static async Task<string> RefusedAsync(string kubeconfig)
    {
        var target = new KubeTarget(kubeconfig);
        return (await Assert.ThrowsAsync<UnreachableException>(() => KubeClient.ConnectAsync(target))).Message;
    }

    /// <summary>Gives back what a port-forward sends, after the port's number on both channels.</summary>
    private static async Task EchoAsync(HttpContext request)
    {
        if (!request.WebSockets.IsWebSocketRequest)
        {
            await request.Response.WriteAsync("{}");
            return;
        }

        Assert.Equal("Bearer t", request.Request.Headers.Authorization);
        using var socket = await request.WebSockets.AcceptWebSocketAsync("v4.channel.k8s.io");
        await socket.SendAsync(new byte[] { 0, 0, 0 }, WebSocketMessageType.Binary, true, default);
        var message = new byte[100];
        while (await socket.ReceiveAsync(message, default) is { CloseStatus: null } received)
            await socket.SendAsync(message.AsMemory(0, received.Count), received.MessageType, true, default);
    }
}
