namespace Kubernetes.Tests.Sentinel;

/// <summary>The example sentinel-in-memory.</summary>
public sealed class SentinelTests : ProjectFixture
{
    private const int Keys = 400;
    private const string Name = "backend";
    private static readonly TimeSpan s_failover = TimeSpan.FromSeconds(15);

    private LiveSet Set => new(Project, Name);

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
        (await Project.RunAsync("up", "--yes")).Succeeded().Says(
            $"{Name}/sentinel: \"{Name}-sentinel.{Project.Namespace}.svc:26379\"");
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        foreach (var service in new[] { Name, $"{Name}-read", $"{Name}-sentinel" })
            await IsInternalAsync(service);
        await Project.MetricsAsync(Name, $"{Name}-0");
        Assert.Matches(
            $"redis_sentinel_master_status{{master_address=\"[^\"]+\",master_name=\"{Name}\",master_status=\"ok\"}} 1",
            await Project.MetricsAsync(Name, $"{Name}-sentinel-0"));
        await using var client = await Set.ConnectAsync(Name);
        await client.WriteAsync("key", Keys, Poll.Healing);
        await ReadsAreFromAReplicaAsync();

        await using var workload = ProxyWorkload.Start(() => Set.ConnectAsync(Name));
        await workload.GoesOnAsync(Poll.Healing);
        var before = await Set.MasterAsync();
        workload.TakeLongest();
        await Project.KubectlAsync("delete", "pod", before, "--wait=false");
        await Set.AnotherMasterAsync(before);
        await workload.GoesOnAsync(Poll.Healing);
        var longest = workload.TakeLongest();
        await Set.FollowAsync(3);

        Write($"replicasPerShard: 3\n{Scenario}");
        (await Project.UpAsync()).Succeeded().Says("3 replicas, 3 Sentinels");
        await Set.FollowAsync(4);
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindWrongAsync());
        await client.HasAllAsync("key", Keys);

        (await Project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Empty(await Project.ObjectsAsync());
        TimeLimitException.ThrowIfOver(s_failover, longest, "a write");
        Console.WriteLine($"a write waited {longest.TotalMilliseconds:0} ms at most; none lost");
    }

    private void Write(string more) => Project.WriteDeployment(Name, $$"""
        topology: sentinel
        resources: { cpu: 20m, memory: 128Mi }
        sentinelResources: { cpu: 20m, memory: 64Mi }
        proxy: { resources: { cpu: 20m, memory: 64Mi } }
        """ + "\n" + more.TrimEnd());

    private async Task IsInternalAsync(string name)
    {
        var service = (await Project.GetAsync("Service", name))!;
        Assert.Equal("LoadBalancer", (string?)service["spec"]!["type"]);
        Assert.Equal(
            "true",
            (string?)service["metadata"]!["annotations"]!["service.beta.kubernetes.io/aws-load-balancer-internal"]);
    }

    private async Task ReadsAreFromAReplicaAsync()
    {
        await using var reader = await Set.ConnectAsync($"{Name}-read");
        await Poll.UntilAsync(
            async () => (await reader.AskAsync("INFO", "replication"))?.Contains("role:slave") == true
                && await reader.CountAsync("key", Keys) == Keys,
            Poll.Healing, () => "every key from a replica");
    }
}
