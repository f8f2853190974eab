namespace Kubernetes.Tests.Monitoring;

/// <summary>
/// The Prometheus operator is installed after a deployment. This test runs alone, because the operator's kinds would
/// change the preview of every other deployment with monitoring.
/// </summary>
[Collection(WholeLabCollection.Name)]
public sealed class PrometheusOperatorTests(MonitoredServer server) : IClassFixture<MonitoredServer>
{
    private const string Name = MonitoredServer.Name;

    private CliProject Project => server.Project;

    [LabFact]
    public async Task Up_KindsThatComeLater_AreCreatedThen()
    {
        var kinds = new LabKinds("monitoring.coreos.com", "ServiceMonitor", "PrometheusRule");
        try
        {
            await kinds.MakeAsync();
            (await Project.RunAsync("up", "--yes")).Succeeded();
            Assert.Equal(
                $"servicemonitor.monitoring.coreos.com/{Name}\nprometheusrule.monitoring.coreos.com/{Name}",
                await OperatorObjectsAsync());
            (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

            (await Project.RunAsync("destroy", "--yes")).Succeeded();
            Assert.Equal("", await OperatorObjectsAsync());
            Assert.Empty(await Project.ObjectsAsync());
        }
        finally
        {
            await kinds.ForgetAsync();
        }
    }

    private Task<string> OperatorObjectsAsync() =>
        Project.KubectlAsync("get", "servicemonitors,prometheusrules", "-o", "name");
}
