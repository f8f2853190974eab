using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s.Models;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Testing;
using Pulumi.Utilities;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Storage;

namespace RedisInfra.Components.Tests.Cost;

public sealed partial class FootprintTests
{
    private const long Mi = 1 << 20;
    private const long Gi = 1 << 30;

    /// <summary>The expected totals come from what the providers get: manifests, and the servers' redis.conf.</summary>
    [Fact]
    public async Task Totals_EveryVariant_AreThoseOfTheDeclaredObjects()
    {
        foreach (var (topology, variants, runAsync) in ManifestTests.Topologies)
        {
            foreach (var variant in variants.Select(row => (string)row[0]))
            {
                var run = await runAsync(variant);

                var expected = Totals.Sum(run.Mocks.Requests.Select(request => TotalsOf(run, request)));
                Assert.Equal((topology, variant, expected), (topology, variant, FootprintOf(run).Totals));
            }
        }
    }

    [Theory]
    [InlineData("100Mi", null, 512 + 64 + 32)]
    [InlineData("1Gi", null, 1024)]
    [InlineData("100Mi", "Always", 512 + 64 + 32 + 100)]
    public async Task Memory_SidecarAndInitContainer_IsWhatTheSchedulerReserves(
        string initMemory, string? restartPolicy, long mebibytes)
    {
        var args = new RedisClusterArgs { ReplicasPerShard = 0 };
        var belowLimit = new ResourceRequirementsArgs
        {
            Requests = { ["memory"] = "32Mi" },
            Limits = { ["memory"] = "2Gi", ["cpu"] = "100m" },
        };
        var init = new ContainerArgs { Name = "init", Image = "init:1" };
        if (restartPolicy is not null)
            init.RestartPolicy = restartPolicy;
        init.Resources = new ResourceRequirementsArgs { Limits = { ["memory"] = initMemory } };
        args.Pod.Sidecars = [new ContainerArgs { Name = "log", Image = "log:1", Resources = belowLimit }];
        args.Pod.InitContainers = [init];

        var totals = FootprintOf(await ClusterRun.OfAsync(args)).Totals;

        Assert.Equal(3 * mebibytes * Mi, totals.MemoryBytes);
        Assert.Equal(3 * (250 + 50 + 100), totals.Millicores);
    }

    [Fact]
    public async Task Totals_UnknownNamespaceImageAndPassword_AreKnown()
    {
        var args = new RedisClusterArgs
        {
            Namespace = OutputUtilities.CreateUnknown("data"),
            Image = OutputUtilities.CreateUnknown("redis:8.0.0"),
            Password = OutputUtilities.CreateUnknown("a-password-to-come"),
        };

        var first = FootprintOf(await ClusterRun.OfAsync(args, preview: true));

        Assert.Equal(FootprintOf(await ClusterRun.OfAsync(new RedisClusterArgs())).Totals, first.Totals);
    }

    [Fact]
    public async Task Totals_UnknownMemory_OnlyLeaveOutWhatDependsOnIt()
    {
        var args = new RedisClusterArgs();
        args.Server.Resources.Memory = OutputUtilities.CreateUnknown("1Gi");

        var totals = FootprintOf(await ClusterRun.OfAsync(args, preview: true)).Totals;

        Assert.Equal(new Totals { Pods = 6, Shards = 3, Pvcs = 6, PvcBytes = 48 * Gi }, totals);
    }

    [Fact]
    public async Task Jobs_OfBackups_AreApartFromTheTotals()
    {
        var backups = new RedisBackupArgs
        {
            To = new RedisBackupTarget.S3 { Bucket = "backups", SecretName = "login" },
            ScratchSize = "5Gi",
        };

        var run = await ClusterRun.OfAsync(new RedisClusterArgs { Backups = backups });

        var footprint = FootprintOf(run);
        Assert.Equal(FootprintOf(await ClusterRun.OfAsync(new RedisClusterArgs())).Totals, footprint.Totals);
        Assert.Equal(JobOf("cache-backup"), footprint.Backup);
        Assert.Equal(JobOf("cache-backup-test"), footprint.TestRestore);

        Totals JobOf(string cronJob)
        {
            var spec = SpecOf(run.Mocks.Requests.Single(job => job.Name == cronJob && job.Type!.EndsWith(":CronJob")));
            var pod = spec.As<V1CronJobSpec>().JobTemplate.Spec.Template.Spec;
            return Totals.OfPods(1, pod.Requests()).Plus(Totals.OfPvcs(1, 5 * Gi));
        }
    }

    private static Footprint FootprintOf(ClusterRun run)
    {
        var check = run.Mocks.Requests.Single(request => request.Inputs.ContainsKey(Footprint.InputName));
        return SpecJson.Read<Footprint>(JsonSerializer.SerializeToNode(check.Inputs[Footprint.InputName]));
    }

    private static Totals TotalsOf(ClusterRun run, MockResourceArgs request)
    {
        switch (request.Type!.Split(':')[^1])
        {
            case "StatefulSet" or "Deployment":
                var spec = SpecOf(request);
                var pod = spec["template"]!["spec"]!.AsObject().As<V1PodSpec>();
                return Totals.OfPods((int)(double)spec["replicas"]!, pod.Requests());
            case "Volumes":
                var volumes = SpecJson.Read<VolumesSpec>(SpecOf(request));
                var count = Math.Max(1, volumes.Pods.Length);
                return Totals.Sum(volumes.Claims.Select(pvc => Totals.OfPvcs(count, Quantity.Parse(pvc.Size).Bytes)));
            case "PersistentVolumeClaim":
                return Totals.Zero with { NfsVolumes = 1 };
            case "DataCheck" when SpecJson.Read<DataCheckSpec>(SpecOf(request)) is { MaxMemory: > 0 } servers:
                // A declared share is in the mounted settings, and the default in the pod template.
                var inputs = run.Mocks.Requests.Select(
                    other => other.Inputs.GetValueOrDefault("files") ?? other.Inputs.GetValueOrDefault("spec"));
                var configured = MaxMemory().Matches(JsonSerializer.Serialize(inputs));
                Assert.Contains($"{servers.MaxMemory}", configured.Select(line => line.Value));
                return Totals.OfShards(servers.Masters, servers.MaxMemory);
            default:
                return Totals.Zero;
        }
    }

    private static JsonObject SpecOf(MockResourceArgs request) =>
        JsonSerializer.SerializeToNode(request.Inputs["spec"])!.AsObject();

    [GeneratedRegex(@"(?<=["";]maxmemory )\d+")]
    private static partial Regex MaxMemory();
}
