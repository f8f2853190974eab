using RedisInfra.Redis.Resp;

namespace Kubernetes.Tests.Twemproxy;

/// <summary>A pool with replicas and TLS on NFS loses a master, grows and shrinks, while its clients write.</summary>
public sealed class ReplicatedPoolTests : ProjectFixture
{
    private const string Name = "pool";

    /// <summary>The port of the agent's probes, so the pods must serve the pool at another port.</summary>
    private const int Port = 6378;

    private string Export => Path.Combine(Lab.NfsExport, Project.Namespace);

    protected override Task SetUpAsync()
    {
        Directory.CreateDirectory(Export).UnixFileMode = (UnixFileMode)0b111_111_111;
        return Task.CompletedTask;
    }

    protected override Task CleanUpAsync()
    {
        Directory.Delete(Export, recursive: true);
        return Task.CompletedTask;
    }

    [LabFact]
    [Trait("Category", "Soak")]
    public async Task MasterGoes_AndAShardComesAndLeaves_NoAcknowledgedWriteIsLost()
    {
        Write(shards: 2);
        (await Project.RunAsync("up", "--yes")).Succeeded();
        await using var workload = ProxyWorkload.StartNumbered(ConnectAsync);
        await workload.GoesOnAsync(Poll.Healing);
        var proxies = await ProxiesAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        var master = await MasterAsync("pool-alpha-0");
        workload.TakeLongest();
        await Project.KubectlAsync("delete", "pod", master, "--wait=false");
        await Poll.UntilAsync(
            async () => await MasterAsync("pool-alpha-0") is { Length: > 0 } now && now != master, Poll.Healing,
            () => $"another master than {master}");
        await workload.GoesOnAsync(Poll.Healing);
        Console.WriteLine($"master deleted: a write waited {workload.TakeLongest().TotalMilliseconds:0} ms at most");
        Assert.Equal(proxies, await ProxiesAsync());

        Write(shards: 3);
        (await Project.RunAsync("preview")).Succeeded().Says("pool-alpha-2 joins the ring");
        (await Project.UpAsync()).Succeeded().Says("moved in", "writers waited");
        await workload.GoesOnAsync(Poll.Healing);

        Write(shards: 2);
        (await Project.UpAsync()).Succeeded().Says("moved in", "writers waited");
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindWrongAsync());
        Console.WriteLine(
            $"resized: a write waited {workload.TakeLongest().TotalMilliseconds:0} ms at most; "
            + $"none of {workload.Acknowledged} lost");

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.Empty(await Project.ObjectsAsync());
    }

    private void Write(int shards) => Project.WriteDeployment(Name, $$"""
        topology: twemproxy
        tls: {}
        proxy: { replicas: 2, resources: { cpu: 20m, memory: 128Mi } }
        pools:
          alpha:
            port: {{Port}}
            shards: {{shards}}
            replicasPerShard: 1
            hash: murmur
            timeout: 1s
            storage: { nfs: { server: 10.250.0.2, path: /export/{{Project.Namespace}}, size: 100Mi } }
            resources: { cpu: 20m, memory: 64Mi }
        """);

    /// <summary>The pod that calls itself the shard's master; empty while none or two do.</summary>
    private async Task<string> MasterAsync(string shard)
    {
        var found = "";
        foreach (var pod in (string[])[$"{shard}-0", $"{shard}-1"])
        {
            // The pod may be going, or coming.
            var (exit, role) = await Lab.TryKubectlAsync(
                "-n", Project.Namespace, "exec", pod, "-c", "redis", "--", "sh", "/etc/redisinfra/cli.sh", "ROLE");
            if (exit == 0 && role.StartsWith("master", StringComparison.Ordinal))
                found = found == "" ? pod : "two";
        }

        return found == "two" ? "" : found;
    }

    /// <summary>The proxies' pods, and how often each was restarted.</summary>
    private Task<string> ProxiesAsync() => Project.KubectlAsync(
        "get", "pods", "-l", "app.kubernetes.io/component=proxy", "-o",
        "jsonpath={range .items[*]}{.metadata.name} {.status.containerStatuses[0].restartCount};{end}");

    private async Task<IWorkloadClient> ConnectAsync()
    {
        var tls = new TlsSettings { CaCertificate = await Project.SecretAsync($"{Name}-access", "proxy-ca.crt") };
        var password = await Project.SecretAsync($"{Name}-auth", "password");
        return new ProxyClient(await Project.AddressAsync(Name), Port, password)
        {
            Tls = (tls, $"{Name}.{Project.Namespace}.svc"),
        };
    }
}
