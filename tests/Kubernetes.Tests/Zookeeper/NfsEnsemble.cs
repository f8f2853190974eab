using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace Kubernetes.Tests.Zookeeper;

/// <summary>
/// The example zookeeper-on-nfs: three ZooKeeper servers on NFS, each with a node port. Each server has its data on an
/// export of its own, and its log in a folder of a shared export.
/// </summary>
public abstract class NfsEnsemble : ProjectFixture
{
    private const int MostServers = 5;
    private const int ClientPort = 2181;

    protected static string Export => Lab.NfsExport;

    /// <summary>All tests share the NFS server, so the names of the folders must be unique.</summary>
    protected string Name { get; } = $"s7-{Guid.NewGuid().ToString("N")[..8]}";

    protected string DataFolder => $"{Name}-each";

    private IEnumerable<string> AllPods => Enumerable.Range(0, MostServers).Select(Pod);

    protected override Task SetUpAsync()
    {
        Write(servers: 3);
        foreach (var pod in AllPods)
        {
            // Anybody may write to these exports, as in the example.
            var folder = Directory.CreateDirectory(Path.Combine(Export, DataFolder, pod));
            folder.UnixFileMode = (UnixFileMode)0b111_111_111;
        }

        return Task.CompletedTask;
    }

    protected override Task CleanUpAsync()
    {
        foreach (var folder in Directory.GetDirectories(Export, $"{Name}-*"))
            Directory.Delete(folder, recursive: true);
        return Task.CompletedTask;
    }

    protected string Pod(int ordinal) => $"{Name}-{ordinal}";

    protected void Write(int servers) => Project.WriteDeployment(Name, $$"""
        topology: zookeeper
        servers: {{servers}}
        storage: { nfs: { server: 10.250.0.2, path: /export/{{DataFolder}}, exportPerMember: true, size: 100Mi } }
        logStorage: { nfs: { server: 10.250.0.2, path: /export, size: 100Mi } }
        serverServices: { type: NodePort }
        resources: { cpu: 20m, memory: 256Mi }
        """);

    /// <summary>The role of each server by the name of its pod; "" for a server that doesn't serve.</summary>
    protected async Task<Dictionary<string, string>> RolesAsync()
    {
        var roles = new Dictionary<string, string>();
        foreach (var pod in await Project.PodsAsync("app.kubernetes.io/component=server"))
            roles[pod.Name] = await RoleAsync(pod.Address);
        return roles;
    }

    private protected async Task<ZookeeperClient> ConnectAsync() => new(await Project.AddressAsync(Name));

    private static async Task<string> RoleAsync(string address)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(3));
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(address, ClientPort, deadline.Token);
            await client.GetStream().WriteAsync("srvr"u8.ToArray(), deadline.Token);
            using var reader = new StreamReader(client.GetStream());
            return Regex.Match(await reader.ReadToEndAsync(deadline.Token), @"Mode: (\w+)").Groups[1].Value;
        }
        catch (Exception failure) when (failure is SocketException or IOException or OperationCanceledException)
        {
            return "";
        }
    }
}
