namespace Kubernetes.Tests.Monitoring;

/// <summary>A single server with an exporter. It accepts clients with and without TLS.</summary>
public sealed class MonitoredServer : ProjectFixture
{
    internal const string Name = "watched";

    /// <summary>What the first <c>up</c> said.</summary>
    internal CliResult FirstUp { get; private set; } = null!;

    internal void Write(string usersRevision = "first") =>
        Project.WriteDeployment(Name, $$"""
            topology: standalone
            systemUsersRevision: {{usersRevision}}
            tls: { plainText: true }
            storage: { ephemeral: {} }
            persistence: { appendOnly: "off", snapshots: false }
            resources: { cpu: 20m, memory: 64Mi }
            monitoring: { resources: { cpu: 10m, memory: 32Mi } }
            """);

    internal async Task HasMetricsAsync() =>
        Assert.Contains("\nredis_memory_max_bytes 9.58698e+06\n", await Project.MetricsAsync(Name, $"{Name}-0"));

    protected override async Task SetUpAsync()
    {
        Write();
        FirstUp = (await Project.RunAsync("up", "--yes")).Succeeded();
    }
}
