using System.Net.Sockets;
using System.Text;
using RedisInfra.Admin.Resp;

namespace Kubernetes.Tests.Zookeeper;

/// <summary>TLS is switched on for an ensemble with data.</summary>
public sealed class ZookeeperTlsTests
{
    private const string Name = "zookeeper";
    private const string Path = "/kept";
    private const int TlsPort = 2182;

    [LabFact]
    public async Task Up_TlsInTwoSteps_ServesClientsAllTheTime_AndServersUseIt()
    {
        await using var project = await CliProject.CreateAsync();
        await ChangeAsync(project, "");
        await using var client = new ZookeeperClient(await project.AddressAsync(Name));
        await client.CreateAsync(Path, "yes");

        await ChangeAsync(project, "tls: { plainText: true }");
        Assert.Contains("Mode: ", await AskAsync(project));
        Assert.Equal("yes", await client.ReadAsync(Path));
        await ChangeAsync(project, "tls: {}");

        Assert.Contains("Mode: ", await AskAsync(project));
        foreach (var ordinal in Enumerable.Range(0, 3))
        {
            Assert.Equal("sslQuorum=true", await project.KubectlAsync(
                "exec", $"{Name}-{ordinal}", "-c", "zookeeper", "--", "grep", "sslQuorum=", "/data/conf/zoo.cfg"));
        }
    }

    /// <summary>Servers that have restarted use no TLS among themselves until all accept it.</summary>
    [LabFact]
    public async Task Up_TlsInOneStep_KeepsAMajority()
    {
        await using var project = await CliProject.CreateAsync();
        await ChangeAsync(project, "");
        await ChangeAsync(project, "tls: {}");

        Assert.Contains("Mode: ", await AskAsync(project));
    }

    private static async Task ChangeAsync(CliProject project, string tls)
    {
        project.WriteDeployment(Name, $$"""
            topology: zookeeper
            storage: { ephemeral: {} }
            resources: { cpu: 20m, memory: 256Mi }
            {{tls}}
            """);
        (await project.UpAsync()).Succeeded();
    }

    /// <summary>Asks a server through the Service, whose name the certificate must have.</summary>
    private static async Task<string> AskAsync(CliProject project)
    {
        var tls = new TlsSettings { CaCertificate = await project.OutputAsync("caCertificates", Name) };
        using var deadline = new CancellationTokenSource(Poll.Healing);
        using var client = await ConnectAsync(await project.AddressAsync(Name), deadline.Token);
        await using var stream = await tls.WrapAsync(
            client.GetStream(), $"{Name}.{project.Namespace}.svc", deadline.Token);
        await stream.WriteAsync(Encoding.ASCII.GetBytes("srvr"), deadline.Token);
        using var reader = new StreamReader(stream);
        return await reader.ReadToEndAsync(deadline.Token);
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
