using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Standalone;
using RedisInfra.Components.Tests.Twemproxy;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Components.Tests;

public sealed class ManifestTests
{
    internal static (string, IEnumerable<object[]>, Func<string, Task<ClusterRun>>)[] Topologies { get; } =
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
        foreach (var (topology, variants, runAsync) in Topologies)
        {
            foreach (var variant in variants.Select(row => (string)row[0]))
            {
                var run = await runAsync(variant);
                manifests.Add(topology, variant, run);
                configs.UnionWith(run.Mocks.Requests
                    .Where(request => request.Name!.EndsWith("-config", StringComparison.Ordinal))
                    .Select(map => (
                        $"{run.Mocks.SpecOf<PodFilesSpec>(map.Name!).Name}-{map.Inputs["version"]}",
                        ManifestYaml.Write(map.Inputs["files"]))));
            }
        }

        Snapshots.CheckFolder(Path.Combine(Snapshots.TestFolder, "Manifests"), manifests.Files);
        // The files don't show digests: a Secret with other content has another name, so that its pods roll.
        Assert.Distinct(configs.Select(config => config.Name));
    }

    /// <summary>The data is compared with the record, and the servers then run with the template.</summary>
    [Fact]
    public async Task Declare_EveryVariant_DataCheckDescribesItsPodTemplate()
    {
        foreach (var (_, variants, runAsync) in Topologies)
        {
            foreach (var variant in variants.Select(row => (string)row[0]))
            {
                var run = await runAsync(variant);
                foreach (var check in run.Mocks.Requests.Where(request => request.Type!.EndsWith(":DataCheck")))
                {
                    var pod = JsonSerializer.SerializeToNode(check.Inputs["template"])!["spec"]!.AsObject();
                    AssertDescribes(run.Mocks.SpecOf<DataCheckSpec>(check.Name!), pod);
                }
            }
        }
    }

    /// <summary>Many users and tools may write ConfigMaps. They must not decide what runs beside the data.</summary>
    [Fact]
    public async Task Declare_EveryVariant_NoPodReadsAConfigMap()
    {
        foreach (var (_, variants, runAsync) in Topologies)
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

    private static void AssertDescribes(DataCheckSpec spec, JsonObject podSpec)
    {
        var pod = new DeclaredPod(new JsonObject(), new JsonObject(), podSpec);
        var mounts = DeclaredPod.Items(DeclaredPod.ServerOf(podSpec)["volumeMounts"]).Select(item => $"{item["name"]}");
        Assert.Equal(pod.TypedSpec.Server()?.Image, spec.Image);
        Assert.Equal(PodResources.MemoryLimit(pod.TypedSpec), spec.MemoryLimit);
        Assert.Equal(PodResources.EphemeralLimit(pod.TypedSpec), spec.ToServers().Folder);
        Assert.Equal((string?)pod.VolumeNamed(PodLayout.Assignment)?["secret"]!["secretName"], spec.FoldersSecret);
        Assert.Equal(mounts.Where(name => name is "data" or "log"), spec.Volumes.Select(volume => volume.Name));
        Assert.All(spec.Volumes, volume => Assert.Equal(
            (string?)pod.VolumeNamed(volume.Name)?["persistentVolumeClaim"]?["claimName"], volume.SharedClaim));
    }
}
