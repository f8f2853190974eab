using RedisInfra.Agent.Storage.Planning;
using RedisInfra.Cli.Common;

namespace Kubernetes.Tests.Storage;

/// <summary>
/// A node only seems dead, and somebody deletes its Node object. Kubernetes then starts the pods again on another node,
/// with the same files, while the first servers still write.
/// </summary>
[Collection(WholeLabCollection.Name)]
public sealed class OneWriterTests : ProjectFixture
{
    private const int Port = 6379;
    private const int Keys = 100;
    private const string Zone = "zone-of-two";

    private static readonly string[] s_servers = ["on-movable", "on-nfs"];
    private static readonly string[] s_pods = [.. s_servers.Select(server => $"{server}-0")];

    private string Export => Path.Combine(Lab.NfsExport, Project.Namespace);

    [LabFact]
    public async Task SecondPodOnAnotherNode_WaitsWhileTheFirstServerRuns_AndThenHasEveryWrite()
    {
        await using var first = new LabNodeFaults("node-d");
        await using var second = new LabNodeFaults("node-e");
        await first.AddAsync(Zone);
        await DeployAsync();
        await second.AddAsync(Zone);
        var firstPods = await Project.PodsAsync();

        await first.CutAsync(NodeLink.Api);
        await Lab.KubectlAsync("delete", "node", first.Name);
        await Project.DeletePodsAsync([.. s_pods, "--force"]);

        await Task.WhenAll(s_servers.Select(server => WriteWhileTheSecondPodWaitsAsync(server, firstPods)));
        await first.PowerOffAsync();

        await Project.WaitUntilReadyAsync(s_pods);
        foreach (var server in s_servers)
        {
            await using var client = await Project.ConnectAsync(server, Port);
            await client.WriteAsync("after", 1, Poll.Healing);
            await client.HasAllAsync("early", Keys);
            await client.HasAllAsync("late", Keys);
        }
    }

    protected override Task CleanUpAsync()
    {
        Directory.Delete(Export, recursive: true);
        return Task.CompletedTask;
    }

    protected override Task SetUpAsync()
    {
        File.SetUnixFileMode(Directory.CreateDirectory(Export).FullName, (UnixFileMode)0b111_111_111);
        return Task.CompletedTask;
    }

    private async Task DeployAsync()
    {
        const string Common = $$"""
            topology: standalone
              persistence: { appendOnly: always }
              resources: { cpu: 20m, memory: 64Mi }
              pod: { nodeSelector: { topology.kubernetes.io/zone: {{Zone}} } }
            """;
        Project.WriteDeployments($$"""
            on-movable:
              {{Common}}
              storage: { claims: { size: 100Mi, storageClass: lab-movable } }
            on-nfs:
              {{Common}}
              storage: { nfs: { server: 10.250.0.2, path: /export/{{Project.Namespace}}, size: 100Mi } }
            """);
        (await Project.UpAsync()).Succeeded();
    }

    /// <summary>Writes to the first server, for longer than a lease lasts without a renewal.</summary>
    private async Task WriteWhileTheSecondPodWaitsAsync(string server, IReadOnlyList<LivePod> firstPods)
    {
        var pod = $"{server}-0";
        var password = await Project.SecretAsync($"{server}-auth", "password");
        var firstAddress = firstPods.Single(first => first.Name == pod).Address;
        await using var client = new ProxyClient(firstAddress, Port, password);
        await client.WriteAsync("early", Keys, Poll.Healing);
        await Project.WaitForLogAsync(pod, "another pod holds the lease");

        var secondUid = await Project.UidAsync(pod);
        var folder = server == "on-nfs" ? Export : await Project.VolumeAsync(pod, server);
        var renewals = new HashSet<string>();
        var lease = Directory.EnumerateDirectories(folder, "lease", SearchOption.AllDirectories).Single();
        var renewalsUntilExpiry = LeasePlanner.ChecksUntilExpiry * LeasePlanner.CheckInterval
            / LeasePlanner.RenewalInterval;
        await Poll.UntilAsync(
            () =>
            {
                renewals.UnionWith(Directory.GetFiles(lease).Select(Path.GetFileName)!);
                Assert.DoesNotContain(secondUid, renewals.Select(LeasePlanner.HolderOf));
                return Task.FromResult(renewals.Count > 1.5 * renewalsUntilExpiry);
            },
            Poll.Healing, () => $"renewals of the lease of {pod}");

        // The second server has not read its configuration yet, so it has opened neither a file nor its port.
        var answer = await Project.ShellAsync(pod, "redis-cli PING 2>&1 || :");
        Assert.Contains("Connection refused", answer);
        await client.WriteAsync("late", Keys, Poll.Healing);
    }
}
