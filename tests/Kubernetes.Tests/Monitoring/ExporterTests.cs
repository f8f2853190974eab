namespace Kubernetes.Tests.Monitoring;

/// <summary>The exporter of a server, in a Kubernetes cluster without the Prometheus operator.</summary>
public sealed class ExporterTests(MonitoredServer server) : IClassFixture<MonitoredServer>
{
    private const string Name = MonitoredServer.Name;

    private CliProject Project => server.Project;

    [LabFact]
    public async Task Up_WithoutTheOperator_WarnsAndHasMetrics()
    {
        server.FirstUp.Says(
            "RI4610 monitoring of \"watched\": ", "monitoring.coreos.com/v1/ServiceMonitor",
            "monitoring.coreos.com/v1/PrometheusRule");
        await server.HasMetricsAsync();
    }

    [LabFact]
    public async Task Up_NewPasswordOfTheExporter_RestartsNoServer()
    {
        var start = await ServerStartAsync();
        var oldPassword = await Project.SecretAsync($"{Name}-access", "exporter");

        server.Write(usersRevision: "second");
        (await Project.UpAsync()).Succeeded();

        await server.HasMetricsAsync();
        Assert.Equal(start, await ServerStartAsync());
        var login = await Project.RedisAsync($"{Name}-0", $"AUTH redisinfra-exporter {oldPassword}");
        Assert.StartsWith("WRONGPASS", login);
    }

    [LabFact]
    public async Task Exporter_WithTls_SendsItsPasswordToNoOtherAddress()
    {
        await server.HasMetricsAsync();

        // The same server, so the password would work.
        var other = $"scrape?target=redis://{await Project.AddressAsync(Name)}:6379";
        var answer = await Project.AskExporterAsync($"{Name}-exporter", other);

        Assert.Contains("redis_up 0", answer);
        Assert.Contains("NOAUTH", answer);
    }

    private Task<string> ServerStartAsync() => Project.KubectlAsync(
        "get", "pod", $"{Name}-0", "-o", "jsonpath={.metadata.uid} {.status.containerStatuses[*].restartCount}");
}
