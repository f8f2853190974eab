using System.Text.Json.Nodes;

namespace Kubernetes.Tests.Sentinel;

/// <summary>The example sentinel-in-memory.</summary>
public sealed class SentinelTests : IAsyncLifetime
{
    private const int Keys = 400;
    private const string Name = "backend";
    private static readonly TimeSpan s_failover = TimeSpan.FromSeconds(15);
    private CliProject _project = null!;
    private LiveSet _set = null!;

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        _project = await CliProject.CreateAsync();
        _set = new LiveSet(_project, Name);
    }

    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is null)
            await _project.DisposeAsync();
    }

    [LabFact]
    public async Task Up_Scenario_MastersPodDeleted_LosesNothing()
    {
        const string Annotations = "{ pulumi.com/skipAwait: \"true\" }";
        const string Service =
            $"{{ type: LoadBalancer, internalLoadBalancer: awsCloudProvider, annotations: {Annotations} }}";
        const string Scenario = $$"""
            storage: { ephemeral: {} }
            persistence: { appendOnly: off, snapshots: false }
            password: a-password-of-the-scenario
            service: {{Service}}
            readService: {{Service}}
            sentinelService: {{Service}}
            monitoring: { resources: { cpu: 10m, memory: 32Mi } }
            """;
        Write(Scenario);
        (await _project.RunAsync("up", "--yes")).Succeeded().Says(
            $"{Name}/sentinel: \"{Name}-sentinel.{_project.Namespace}.svc:26379\"", "RI2342");
        (await _project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        foreach (var service in new[] { Name, $"{Name}-read", $"{Name}-sentinel" })
            await IsInternalAsync(service);
        await _project.MetricsAsync(Name, $"{Name}-0");
        Assert.Matches(
            $"redis_sentinel_master_status{{master_address=\"[^\"]+\",master_name=\"{Name}\",master_status=\"ok\"}} 1",
            await _project.MetricsAsync(Name, $"{Name}-sentinel-0"));
        await using var client = await _set.ConnectAsync(Name);
        await client.WriteAsync("key", Keys, Poll.Healing);
        await ReadsAreFromAReplicaAsync();

        await using var workload = ProxyWorkload.Start(() => _set.ConnectAsync(Name));
        await workload.GoesOnAsync(Poll.Healing);
        var before = await _set.MasterAsync();
        workload.TakeLongest();
        await _project.KubectlAsync("delete", "pod", before, "--wait=false");
        await _set.AnotherMasterAsync(before);
        await workload.GoesOnAsync(Poll.Healing);
        var longest = workload.TakeLongest();
        await _set.FollowAsync(3);

        Write($"replicasPerShard: 3\n{Scenario}");
        (await _project.RunAsync("up", "--yes")).Succeeded().Says("3 replicas, 3 Sentinels");
        await _set.FollowAsync(4);
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindWrongAsync());
        await client.HasAllAsync("key", Keys);

        (await _project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Empty(await _project.ObjectsAsync());
        TimeLimitException.ThrowIfOver(s_failover, longest, "a write");
        Console.WriteLine($"a write waited {longest.TotalMilliseconds:0} ms at most; none lost");
    }

    private void Write(string more) => _project.WriteDeployment(Name, $$"""
        topology: sentinel
        resources: { cpu: 20m, memory: 128Mi }
        sentinelResources: { cpu: 20m, memory: 64Mi }
        proxy: { resources: { cpu: 20m, memory: 64Mi } }
        """ + "\n" + more.TrimEnd());

    private async Task IsInternalAsync(string name)
    {
        var service = JsonNode.Parse(await _project.KubectlAsync("get", "service", name, "-o", "json"))!;
        Assert.Equal("LoadBalancer", (string?)service["spec"]!["type"]);
        Assert.Equal(
            "true",
            (string?)service["metadata"]!["annotations"]!["service.beta.kubernetes.io/aws-load-balancer-internal"]);
    }

    private async Task ReadsAreFromAReplicaAsync()
    {
        await using var reader = await _set.ConnectAsync($"{Name}-read");
        await Poll.UntilAsync(
            async () => (await reader.AskAsync("INFO", "replication"))?.Contains("role:slave") == true
                && await reader.CountAsync("key", Keys) == Keys,
            Poll.Healing, () => "every key from a replica");
    }
}
