namespace Kubernetes.Tests.Monitoring;

/// <summary>A monitored server, first without the Prometheus operator's kinds, then with them.</summary>
public sealed class MonitoringTests : IAsyncLifetime
{
    private const string Name = "watched";
    private static readonly string[] s_kinds = ["servicemonitors", "prometheusrules"];
    private readonly LabKinds _made = new("monitoring.coreos.com", "ServiceMonitor", "PrometheusRule");
    private CliProject _project = null!;

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await _made.ForgetAsync();
        _project = await CliProject.CreateAsync();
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
    public async Task Up_NewPasswordOfTheExporter_RestartsNoServer()
    {
        Write("required: false");
        (await _project.UpAsync()).Succeeded();
        var (pods, old) = (await ServerStartAsync(), await _project.SecretAsync($"{Name}-access", "exporter"));

        Write("required: false", revision: "second");
        (await _project.UpAsync()).Succeeded();

        await HasMetricsAsync();
        Assert.Equal(pods, await ServerStartAsync());
        Assert.StartsWith("WRONGPASS", await _project.RedisAsync($"{Name}-0", $"AUTH redisinfra-exporter {old}"));
    }

    [LabFact]
    public async Task Exporter_WithTls_SendsItsPasswordToNoOtherAddress()
    {
        Write("required: false", tls: "tls: { plainText: true }");
        (await _project.UpAsync()).Succeeded();
        await HasMetricsAsync();

        // The same server, so the password would work.
        var other = $"scrape?target=redis://{await _project.AddressAsync(Name)}:6379";
        var answer = await _project.AskExporterAsync($"{Name}-exporter", other);

        Assert.Contains("redis_up 0", answer);
        Assert.Contains("NOAUTH", answer);
    }

    private Task<string> ServerStartAsync() => _project.KubectlAsync(
        "get", "pod", $"{Name}-0", "-o", "jsonpath={.metadata.uid} {.status.containerStatuses[*].restartCount}");

    private async Task HasMetricsAsync()
    {
        var metrics = await _project.MetricsAsync(Name, $"{Name}-0");
        Assert.Contains("\nredis_memory_max_bytes 9.58698e+06\n", metrics);
    }

    private void Write(string more, string revision = "first", string tls = "") => _project.WriteDeployment(Name, $$"""
        topology: standalone
        systemUsersRevision: {{revision}}
        {{tls}}
        storage: { ephemeral: {} }
        persistence: { appendOnly: "off", snapshots: false }
        resources: { cpu: 20m, memory: 64Mi }
        monitoring: { resources: { cpu: 10m, memory: 32Mi }, {{more}} }
        """);
}
