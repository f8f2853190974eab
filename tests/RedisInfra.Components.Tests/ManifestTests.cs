using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Standalone;
using RedisInfra.Components.Tests.Twemproxy;

namespace RedisInfra.Components.Tests;

public sealed class ManifestTests
{
    private static readonly (string, IEnumerable<object[]>, Func<string, Task<ClusterRun>>)[] s_topologies =
    [
        ("cluster", Cluster.Variants.Names, variant => ClusterRun.OfAsync(Cluster.Variants.Args(variant))),
        ("standalone", Standalone.Variants.Names, variant => ServerRun.OfAsync(Standalone.Variants.Args(variant))),
        ("sentinel", Sentinel.Variants.Names, variant => ClusterRun.OfAsync(
            () => _ = new RedisSentinel("cache", Sentinel.Variants.Args(variant)))),
        ("twemproxy", Twemproxy.Variants.Names, variant => ProxyRun.OfAsync(Twemproxy.Variants.Args(variant))),
        ("zookeeper", Zookeeper.Variants.Names, variant => Zookeeper.Variants.RunAsync(
            Zookeeper.Variants.Args(variant))),
    ];

    /// <summary>The whole of what every variant of every topology declares, against the folder Manifests.</summary>
    [Fact]
    public async Task Declare_EveryVariant_MatchesManifests()
    {
        var manifests = new Manifests(
            RecordingMocks.GeneratedPassword, Cluster.Variants.GivenPassword, Sentinel.Variants.SentinelPassword,
            Sentinel.Variants.UserPassword);
        var configs = new HashSet<(string Name, string Data)>();
        foreach (var (topology, variants, runAsync) in s_topologies)
        {
            foreach (var variant in variants.Select(row => (string)row[0]))
            {
                var run = await runAsync(variant);
                manifests.Add(topology, variant, run);
                configs.UnionWith(run.Mocks.Requests
                    .Where(request => request.Name!.EndsWith("-config", StringComparison.Ordinal))
                    .Select(map => (
                        (string)map.Inputs["name"],
                        ManifestYaml.Write(map.Inputs["files"]))));
            }
        }

        Snapshots.CheckFolder(Path.Combine(Snapshots.TestFolder, "Manifests"), manifests.Files);
        // The files don't show digests: a Secret with other content has another name, so that its pods roll.
        Assert.Distinct(configs.Select(config => config.Name));
    }

    /// <summary>Many users and tools may write ConfigMaps. They must not decide what runs beside the data.</summary>
    [Fact]
    public async Task Declare_EveryVariant_NoPodReadsAConfigMap()
    {
        foreach (var (_, variants, runAsync) in s_topologies)
        {
            foreach (var variant in variants.Select(row => (string)row[0]))
            {
                var run = await runAsync(variant);
                var workloads = run.Mocks.Requests.Where(request => request.Inputs.ContainsKey("spec"));
                Assert.All(
                    workloads, workload => Assert.DoesNotContain("configMap", ManifestYaml.Write(workload.Inputs)));
            }
        }
    }
}
