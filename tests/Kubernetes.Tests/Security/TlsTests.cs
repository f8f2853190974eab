using System.Net.Sockets;
using System.Text;
using RedisInfra.Redis.Resp;

namespace Kubernetes.Tests.Security;

/// <summary>TLS, certificates and passwords change while clients write, and no pod restarts.</summary>
public sealed class TlsTests
{
    private const string Name = CliProject.Deployment, BothPorts = "tls: { plainText: true }";
    private const string Servers = "resources: { cpu: 20m, memory: 128Mi }\nstorage: { ephemeral: {} }";
    private const int Keys = 100;
    private const int TlsPort = LiveCluster.RedisPort + 1;

    [LabFact]
    public async Task Up_TlsAndPasswordsChange_UnderWrites_LosesNothingAndRestartsNothing()
    {
        await using var project = await CliProject.CreateAsync();
        var cluster = new LiveCluster(project);
        (await project.UpAsync()).Succeeded();
        var pods = await project.PodStartsAsync();
        await using var workload = await Workload.StartAsync(cluster, Keys);
        await workload.HasAllKeysAsync(Poll.Healing);

        await ChangeAsync(BothPorts);
        var first = await AuthorityAsync(project);
        Assert.Equal("PONG", await PingAsync(project, first));
        await ChangeAsync("tls: { plainText: true, revision: second }");
        Assert.NotEqual(first, await AuthorityAsync(project));
        await project.KubectlAsync(
            "patch", "secret", $"{CliProject.Deployment}-access", "-p",
            """{"stringData":{"revision":"by hand\n"}}""");
        await ChangeAsync("");
        (await project.RunAsync("up", "--yes", "--expect-no-changes")).Succeeded();

        Assert.Empty(await workload.FindLostAsync());
        Assert.Equal(pods, await project.PodStartsAsync());

        async Task ChangeAsync(string lines)
        {
            project.Write(lines);
            (await project.RunAsync("up", "--yes")).Succeeded();
            await cluster.IsWholeAsync(Poll.Healing);
            await workload.GoesOnAsync(Poll.Healing);
        }
    }

    [LabFact(Timeout = 30 * 60 * 1000)]
    [Trait("Category", "Soak")]
    public async Task Up_OnlyTlsAndBackWith100000Keys_HealsAndLosesNothing()
    {
        await using var project = await CliProject.CreateAsync();
        (await project.UpAsync()).Succeeded();
        await using var stored = await Workload.StartAsync(new LiveCluster(project), keys: 12_500, TimeSpan.Zero);
        await stored.HasAllKeysAsync(Poll.Healing);
        Assert.Empty(await stored.FindLostAsync());
        var plain = (await project.OutputAsync("connectionStrings", Name))!;
        await using var application = await ClientApp.InsideAsync(project, Name, TimeSpan.FromMilliseconds(5));

        await ChangeAsync(BothPorts);
        await application.ConnectAsync(Name);
        await ChangeAsync("tls: {}");
        await application.IsRefusedAsync(plain);
        await project.DeletePodsAsync("--all");
        await project.WaitUntilReadyAsync([.. LiveCluster.Pods]);
        await project.WaitUntilHealthyAsync();
        await ChangeAsync(BothPorts);
        await application.ReturnToAsync(plain);
        await ChangeAsync("");

        Assert.Empty((await application.StopAsync()).Lost!);
        Assert.Empty(await stored.FindLostAsync());

        async Task ChangeAsync(string lines)
        {
            project.Write(lines);
            (await project.UpAsync()).Succeeded();
            await application.GoesOnAsync();
        }
    }

    [LabFact]
    public async Task Up_TlsOnAndOffForOtherTopologies_LosesNothing()
    {
        // ClientApp looks for the CA of a pool under the default name of deployments.
        string[] connections = ["set", "alone", $"{Name}/a"];
        await using var project = await CliProject.CreateAsync();
        await ChangeAsync("");
        var withoutTls = await project.ConnectionStringsAsync(connections);
        await using var applications = await Applications.InsideAsync(project, connections);

        await ChangeAsync(BothPorts);
        await applications.ReconnectAsync();
        await applications.GoOnAsync();
        foreach (var connection in connections)
            await applications[connection].ReturnToAsync(withoutTls[connection]);
        await ChangeAsync("");

        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();

        async Task ChangeAsync(string tls)
        {
            project.WriteDeployments(
                ("set", $"topology: sentinel\n{Servers}\n{tls}"), ("alone", $"topology: standalone\n{Servers}\n{tls}"),
                (Name, $"topology: twemproxy\npools: {{ a: {{ shards: 1, storage: {{ ephemeral: {{}} }} }} }}\n{tls}"));
            Assert.DoesNotContain("RI4641", (await project.UpAsync()).Succeeded().Output);
        }
    }

    private static Task<string> AuthorityAsync(CliProject project) =>
        project.SecretAsync($"{CliProject.Deployment}-access", "ca.crt");

    /// <summary>Sends PING to a pod with TLS, which checks that the certificate has the pod's DNS name.</summary>
    private static async Task<string> PingAsync(CliProject project, string authority)
    {
        var cluster = new LiveCluster(project);
        var (pod, address) = (await cluster.AddressesAsync()).First();
        var tls = new TlsSettings { CaCertificate = authority };
        using var deadline = new CancellationTokenSource(Poll.Healing);
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(address, TlsPort, deadline.Token);
        await using var stream = await tls.WrapAsync(
            new NetworkStream(socket),
            $"{pod}.{CliProject.Deployment}-nodes.{project.Namespace}.svc.cluster.local", deadline.Token);
        await stream.WriteAsync(Encoding.ASCII.GetBytes($"AUTH {await cluster.PasswordAsync()}\r\nPING\r\n"));
        using var reader = new StreamReader(stream);
        Assert.Equal("+OK", await reader.ReadLineAsync(deadline.Token));
        return (await reader.ReadLineAsync(deadline.Token))![1..];
    }
}
