using System.Net.Sockets;
using System.Text;
using RedisInfra.Redis.Resp;

namespace Kubernetes.Tests.Zookeeper;

/// <summary>TLS is switched on for two running ensembles: "gradual" in two steps, and "direct" in one step.</summary>
public sealed class ZookeeperTlsTests : ProjectFixture
{
    private const string Path = "/kept";
    private const int TlsPort = 2182;

    [LabFact]
    public async Task Up_TlsInOneOrTwoSteps_KeepsAMajority_AndServersUseIt()
    {
        await UpAsync(gradual: "", direct: "");
        await using var client = new ZookeeperClient(await Project.AddressAsync("gradual"));
        await client.CreateAsync(Path, "yes");

        // Servers that have restarted use no TLS among themselves until all accept it. That keeps the majority.
        await UpAsync(gradual: "tls: { plainText: true }", direct: "tls: {}");
        await ServesWithTlsAsync("direct");
        await ServesWithTlsAsync("gradual");
        Assert.Equal("yes", await client.ReadAsync(Path));

        await UpAsync(gradual: "tls: {}", direct: "tls: {}");
        await ServesWithTlsAsync("gradual");
        foreach (var ordinal in Enumerable.Range(0, 3))
        {
            Assert.Equal("sslQuorum=true", await Project.KubectlAsync(
                "exec", $"gradual-{ordinal}", "-c", "zookeeper", "--", "grep", "sslQuorum=", "/data/conf/zoo.cfg"));
        }
    }

    private async Task UpAsync(string gradual, string direct)
    {
        Project.WriteDeployments($$"""
            gradual:
              topology: zookeeper
              storage: { ephemeral: {} }
              resources: { cpu: 20m, memory: 256Mi }
              {{gradual}}
            direct:
              topology: zookeeper
              storage: { ephemeral: {} }
              resources: { cpu: 20m, memory: 256Mi }
              {{direct}}
            """);
        (await Project.UpAsync()).Succeeded();
    }

    /// <summary>Asks a server through the Service, whose name the certificate must have.</summary>
    private async Task ServesWithTlsAsync(string name)
    {
        var tls = new TlsSettings { CaCertificate = await Project.OutputAsync("caCertificates", name) };
        using var deadline = new CancellationTokenSource(Poll.Healing);
        using var client = await ConnectAsync(await Project.AddressAsync(name), deadline.Token);
        await using var stream = await tls.WrapAsync(
            client.GetStream(), $"{name}.{Project.Namespace}.svc", deadline.Token);
        await stream.WriteAsync(Encoding.ASCII.GetBytes("srvr"), deadline.Token);
        using var reader = new StreamReader(stream);
        Assert.Contains("Mode: ", await reader.ReadToEndAsync(deadline.Token));
    }

    /// <summary>Kubernetes takes about a second to forward a new port.</summary>
    private static async Task<TcpClient> ConnectAsync(string address, CancellationToken cancellationToken)
    {
        while (true)
        {
            var client = new TcpClient();
            try
            {
                await client.ConnectAsync(address, TlsPort, cancellationToken);
                return client;
            }
            catch (SocketException)
            {
                client.Dispose();
                await Task.Delay(100, cancellationToken);
            }
        }
    }
}
