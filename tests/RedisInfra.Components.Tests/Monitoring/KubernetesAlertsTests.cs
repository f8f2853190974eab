namespace RedisInfra.Components.Tests.Monitoring;

public sealed class KubernetesAlertsTests
{
    private static readonly MonitoringSpec s_servers =
        MonitoringSpec.Servers("cache", new MonitoredServers(1, false, false, false), route: null!);

    [Fact]
    public void Alerts_VolumesAndCertificate_UseMetricsOfKubeletAndCertManager()
    {
        HashSet<string> metrics =
        [
            "kubelet_volume_stats_available_bytes", "kubelet_volume_stats_capacity_bytes",
            "certmanager_certificate_renewal_timestamp_seconds",
        ];
        var watched = s_servers.WithVolumes(["data-cache-0", "data-cache-1"]).WithCertificate("cache-certificate");
        var added = watched.Alerts("prod").Except(s_servers.Alerts("prod")).ToList();

        Assert.Equal(["RedisVolumeFillingUp", "RedisCertificateNotRenewed"], added.Select(rule => rule.Name));
        Assert.Contains("persistentvolumeclaim=~\"data-cache-0|data-cache-1\"", added[0].Expression);
        Assert.All(added, rule => PromQl.Check(rule.Expression, metrics));
    }

    [ProgramFact(Promtool.Program)]
    [Trait("Category", "Default")]
    public Task Alerts_VolumesAndCertificate_AreAcceptedByPrometheus() => Promtool.CheckAsync(
        s_servers.WithVolumes(["data-cache-0", "data-cache-1"]).WithCertificate("cache-certificate").Alerts("prod"));

    [Fact]
    public void WithVolumes_NoPvcs_AddsNoAlert() => Assert.Same(s_servers, s_servers.WithVolumes([]));
}
