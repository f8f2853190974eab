using System.Text.Json.Nodes;
using Pulumi.Testing;
using RedisInfra.Components.Tests.Harness;

namespace RedisInfra.Components.Tests.Monitoring;

public sealed class ExporterTests
{
    /// <summary>So no exporter can make one of these pods unready, and switching monitoring on restarts none.</summary>
    [Theory]
    [InlineData("cluster", false)]
    [InlineData("cluster", true)]
    [InlineData("sentinel", false)]
    [InlineData("sentinel", true)]
    [InlineData("standalone", false)]
    [InlineData("standalone", true)]
    [InlineData("twemproxy", false)]
    public async Task Workloads_Monitored_AreTheSameAndWaitForNoExporter(string topology, bool hasTls)
    {
        var tls = hasTls ? new RedisTlsArgs() : null;
        var plain = await ClusterRun.OfAsync(() => MonitoredTopologies.Declare(topology, null, tls));
        var run = await RunAsync(topology, tls);

        var workloads = Workloads(run).ToLookup(one => one.Name!.EndsWith("-exporter", StringComparison.Ordinal));
        Assert.Equal(Workloads(plain).Select(Yaml), workloads[false].Select(Yaml));
        Assert.NotEmpty(workloads[true]);
        Assert.All(workloads[true], exporter =>
        {
            Assert.Contains("pulumi.com/skipAwait", Yaml(exporter));
            Assert.Equal(exporter.Name, Map(exporter.Inputs, "spec", "selector", "matchLabels")[Labels.Instance]);
        });
        PodSecurity.Check(run, "Deployment");
    }

    [Theory]
    [InlineData("standalone", false, "redis://redisinfra-exporter@cache.default.svc:6379", 1)]
    [InlineData(
        "cluster", true, "rediss://redisinfra-exporter@cache-2-1.cache-nodes.default.svc.cluster.local:6380", 6)]
    [InlineData(
        "sentinel", true,
        "rediss://redisinfra-exporter@cache-sentinel-2.cache-sentinels.default.svc.cluster.local:26380", 6)]
    public async Task Password_IsOnlyForTheAddressesOfServers(string topology, bool hasTls, string one, int count)
    {
        var run = await RunAsync(topology, hasTls ? new RedisTlsArgs() : null);

        var secret = run.Mocks.Requests.Single(
            request => request is { Name: "cache-exporter", Type: "redisinfra:index:PodFiles" });
        var passwords = JsonNode.Parse((string)Map(secret.Inputs, "files")["passwords.json"])!.AsObject();
        Assert.Equal(count, passwords.Count);
        Assert.Contains(one, passwords.Select(entry => entry.Key));
        Assert.All(Workloads(run), workload => Assert.DoesNotContain((string)passwords[one]!, Yaml(workload)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Key_IsOnlyMountedIfServersDemandACertificate(bool isMutual)
    {
        var run = await RunAsync("cluster", new RedisTlsArgs { SecretName = "given", ClientCertificates = isMutual });

        var exporter = Yaml(Workloads(run).Single(workload => workload.Name == "cache-exporter"));
        Assert.Contains("secretName: given", exporter);
        Assert.Contains("key: ca.crt", exporter);
        Assert.Equal(isMutual, exporter.Contains("tls.key", StringComparison.Ordinal));
    }

    private static Task<ClusterRun> RunAsync(string topology, RedisTlsArgs? tls) =>
        ClusterRun.OfAsync(() => MonitoredTopologies.Declare(topology, new RedisMonitoringArgs(), tls));

    private static IEnumerable<MockResourceArgs> Workloads(ClusterRun run) => run.Mocks.Requests
        .Where(request => request.Type!.StartsWith("kubernetes:apps/", StringComparison.Ordinal))
        .OrderBy(request => request.Name, StringComparer.Ordinal);

    private static string Yaml(MockResourceArgs request) => ManifestYaml.Write(request.Inputs);

    private static IReadOnlyDictionary<string, object> Map(
        IReadOnlyDictionary<string, object> root, params string[] path) =>
        path.Aggregate(root, (map, key) => (IReadOnlyDictionary<string, object>)map[key]);
}
