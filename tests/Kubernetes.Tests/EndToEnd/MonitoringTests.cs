namespace Kubernetes.Tests.EndToEnd;

/// <summary>A monitored server, first without the Prometheus operator's kinds, then with them.</summary>
[Collection(LightLabCollection.Name)]
public sealed class MonitoringTests(LabCluster lab) : IAsyncLifetime
{
    private const string Name = "watched";
    private static readonly string[] s_kinds = ["servicemonitors", "prometheusrules"];
    private readonly LabKinds _made = new(lab, "monitoring.coreos.com", "ServiceMonitor", "PrometheusRule");
    private CliProject _project = null!;

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await _made.ForgetAsync();
        _project = await CliProject.CreateAsync(lab);
    }

    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await _project.DisposeAsync();
        await _made.ForgetAsync();
    }

    [LabFact]
    public async Task Up_KindsThatComeLater_AreToldFirstAndMadeThen()
    {
        Write("required: true");
        (await _project.RunAsync("preview")).Refused("RI4611 monitoring of \"watched\"");
        Write("required: false");
        (await _project.RunAsync("up", "--yes")).Succeeded().Says(
            "RI4610 monitoring of \"watched\": the cluster has no monitoring.coreos.com/v1/ServiceMonitor and no "
            + "monitoring.coreos.com/v1/PrometheusRule");
        await HasMetricsAsync();

        await _made.MakeAsync();
        (await _project.RunAsync("up", "--yes")).Succeeded();
        Assert.Equal(
            $"servicemonitor.monitoring.coreos.com/{Name}\nprometheusrule.monitoring.coreos.com/{Name}",
            await _project.KubectlAsync("get", string.Join(',', s_kinds), "-o", "name"));
        (await _project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        (await _project.RunAsync("destroy", "--yes")).Succeeded();
        Assert.Equal("", await _project.KubectlAsync("get", string.Join(',', s_kinds), "-o", "name"));
        Assert.Empty(await _project.ObjectsAsync());
    }

    [LabFact]
    public async Task Up_NewPasswordOfTheExporter_RestartsNothing()
    {
        Write("required: false");
        (await _project.UpAsync()).Succeeded();
        var (pods, old) = (await _project.PodStartsAsync(), await _project.SecretAsync($"{Name}-access", "exporter"));

        Write("required: false", revision: "second");
        (await _project.UpAsync()).Succeeded();

        await HasMetricsAsync();
        Assert.Equal(pods, await _project.PodStartsAsync());
        Assert.StartsWith("WRONGPASS", await _project.RedisAsync($"{Name}-0", $"AUTH redisinfra-exporter {old}"));
    }

    private async Task HasMetricsAsync()
    {
        var metrics = await lab.KubectlAsync(
            "get", "--raw", $"/api/v1/namespaces/{_project.Namespace}/pods/{Name}-0:9121/proxy/metrics");
        Assert.Contains("\nredis_up 1\n", metrics.Replace("\r", ""));
        Assert.Contains("\nredis_memory_max_bytes 5.0331648e+07\n", metrics);
    }

    private void Write(string more, string revision = "first") => _project.WriteDeployment(Name, $$"""
        topology: standalone
        ownUsersRevision: {{revision}}
        storage: { ephemeral: {} }
        persistence: { appendOnly: "off", snapshots: false }
        resources: { cpu: 20m, memory: 64Mi }
        monitoring: { resources: { cpu: 10m, memory: 32Mi }, {{more}} }
        """);
}
