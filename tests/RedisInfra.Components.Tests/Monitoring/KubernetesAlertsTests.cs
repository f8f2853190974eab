namespace RedisInfra.Components.Tests.Monitoring;

public sealed class KubernetesAlertsTests
{
    private static readonly MonitoringSpec s_servers =
        MonitoringSpec.Servers("cache", new MonitoredServers(1, false, false, false), route: null!);

    [Fact]
    public void Alerts_VolumesAndCertificate_UseMetricsOfKubeletAndCertManager()
    {
        var watched = s_servers.WithVolumes(["data-cache-0", "data-cache-1"]).WithCertificate("cache-certificate");
        var added = watched.Alerts("prod").Except(s_servers.Alerts("prod")).ToList();

        Assert.Equal(["RedisVolumeFillingUp", "RedisCertificateNotRenewed"], added.Select(rule => rule.Name));
        Assert.Contains("persistentvolumeclaim=~\"data-cache-0|data-cache-1\"", added[0].Expression);
        Assert.All(added, rule => PromQl.Check(rule.Expression));
    }

    [ProgramFact(Promtool.Program)]
    [Trait("Category", "Default")]
    public Task Alerts_VolumesAndCertificate_AreAcceptedByPrometheus() => Promtool.CheckAsync(
        s_servers.WithVolumes(["data-cache-0", "data-cache-1"]).WithCertificate("cache-certificate").Alerts("prod"));

    [Fact]
    public void WithVolumes_NoPvcs_AddsNoAlert() => Assert.Same(s_servers, s_servers.WithVolumes([]));
}
