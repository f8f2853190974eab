using System.Net.Sockets;
using System.Text;

namespace Kubernetes.Tests.Monitoring;

/// <summary>A client that may read metrics attacks their ports, while an application writes.</summary>
public sealed class MetricsFloodTests : ProjectFixture
{
    private const string Small = "resources: { cpu: 20m, memory: 64Mi }";
    private static readonly TimeSpan s_round = TimeSpan.FromSeconds(10);

    [LabFact]
    public Task Floods_HalfAMinute_ClientsSeeNoError() => FloodBothAsync(TimeSpan.FromSeconds(30));

    [LabFact(Timeout = 20 * 60 * 1000)]
    [Trait("Category", "Soak")]
    public Task Floods_TenMinutes_ClientsSeeNoError() => FloodBothAsync(TimeSpan.FromMinutes(10));

    protected override async Task SetUpAsync()
    {
        Project.WriteDeployments($$"""
            server:
              topology: standalone
              storage: { ephemeral: {} }
              {{Small}}
              monitoring: {}
              metricsClients: [ { cidr: 10.250.0.0/24 } ]
            pool:
              topology: twemproxy
              proxy: { resources: { cpu: 10m, memory: 64Mi } }
              pools: { main: { shards: 1, storage: { ephemeral: {} }, {{Small}} } }
              monitoring: {}
              metricsClients: [ { cidr: 10.250.0.0/24 } ]
            """);
        (await Project.UpAsync()).Succeeded();
    }

    private Task FloodBothAsync(TimeSpan time) => Task.WhenAll(HeadersAsync(time), SilenceAsync(time));

    /// <summary>Unfinished headers use up the memory of redis_exporter.</summary>
    private async Task HeadersAsync(TimeSpan time)
    {
        await Project.MetricsAsync("server", "server-0");
        var exporter = (await Project.PodsAsync("app.kubernetes.io/instance=server-exporter")).Single();
        var header = Encoding.ASCII.GetBytes("GET /metrics HTTP/1.1\r\nX: " + new string('x', 900_000));

        await WriteDuringAsync("server", 6379, time, Enumerable.Repeat((exporter.Address, 9121), 80), header);

        Assert.NotEqual("0", await Project.KubectlAsync(
            "get", "pod", exporter.Name, "-o", "jsonpath={.status.containerStatuses[0].restartCount}"));
    }

    /// <summary>The agent of a proxy has its metrics at the port of the probes.</summary>
    private async Task SilenceAsync(TimeSpan time)
    {
        var proxies = await Project.PodsAsync("app.kubernetes.io/name=twemproxy");
        await Project.MetricsAsync("pool", proxies[0].Name);
        await Project.MetricsAsync("pool", "pool-main-0");
        var ports = proxies.SelectMany(proxy => new[] { (proxy.Address, 22222), (proxy.Address, 6378) });

        await WriteDuringAsync("pool", 22121, time, ports.SelectMany(port => Enumerable.Repeat(port, 8)), []);
    }

    /// <summary>Each write has a new connection, because only those notice that a pod has left its Service.</summary>
    private async Task WriteDuringAsync(
        string name, int port, TimeSpan time, IEnumerable<(string Address, int Port)> targets, byte[] bytes)
    {
        var address = await Project.AddressAsync(name);
        var password = await Project.SecretAsync($"{name}-auth", "password");
        async Task<bool> WritesAsync()
        {
            await using var client = new ProxyClient(address, port, password);
            return await client.TrySetAsync("key", "value");
        }

        await Poll.UntilAsync(WritesAsync, Poll.Healing, () => "the first write");
        using var end = new CancellationTokenSource(time);
        var flood = Task.WhenAll(targets.Select(target => HoldAsync(target.Address, target.Port, bytes, end.Token)));
        var errors = 0;
        while (!end.IsCancellationRequested)
        {
            errors += await WritesAsync() ? 0 : 1;
            await Task.Delay(100, CancellationToken.None);
        }

        await flood;
        Assert.Equal(0, errors);
    }

    /// <summary>Sends the bytes and holds the connection, again and again.</summary>
    private static async Task HoldAsync(string address, int port, byte[] bytes, CancellationToken end)
    {
        while (!end.IsCancellationRequested)
        {
            using var round = CancellationTokenSource.CreateLinkedTokenSource(end);
            round.CancelAfter(s_round);
            using var client = new TcpClient();
            try
            {
                await client.ConnectAsync(address, port, round.Token);
                await client.GetStream().WriteAsync(bytes, round.Token);
                await Task.Delay(s_round, round.Token);
            }
            catch (Exception exception) when (exception is SocketException or IOException or OperationCanceledException)
            {
                await Task.Delay(200, CancellationToken.None);
            }
        }
    }
}
