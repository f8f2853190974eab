using System.Text.Json;
using System.Text.Json.Nodes;
using k8s.Models;
using RedisInfra.Components.Tests.Harness;
using RedisInfra.Contract.Backups;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Components.Tests;

/// <summary>The rules of docs/reference/platforms.md, for the objects of every variant.</summary>
public sealed class PlatformTests
{
    private static readonly Task<List<RecordingMocks>> s_variants = Task.Run(RenderAsync);

    [Fact]
    public async Task Services_All_SelectTheLabelOfTheEgressRule()
    {
        var cluster = await FakeStack.DeployAsync("cluster");
        var withStableIps = cluster.Cluster.OfKind(Kinds.Service).Select(KubeModels.As<V1Service>);
        var declared = (await s_variants).SelectMany(variant => Objects<V1Service>(variant, "Service"));

        Assert.All(declared.Concat(withStableIps), service => Assert.Contains(
            KeyValuePair.Create("app.kubernetes.io/managed-by", "redisinfra"), service.Spec.Selector));
    }

    [Fact]
    public async Task Services_WithTheSamePort_HaveDifferentSelectors()
    {
        var sameSelectorAndPort =
            from variant in await s_variants
            from service in Objects<V1Service>(variant, "Service")
            let selector = string.Join(',', service.Spec.Selector.OrderBy(label => label.Key))
            from port in service.Spec.Ports
            group service.Name() by (variant, port.Port, selector);

        Assert.Empty(sameSelectorAndPort.Where(names => names.Count() > 1).Select(names => string.Join(' ', names)));
    }

    [Fact]
    public async Task Jobs_WithADeclaredDiskLimit_RequestIt()
    {
        var backups = new RedisBackupArgs
        {
            To = new RedisBackupTarget.Claim { Name = "backups" },
            ScratchLimit = "5Gi",
        };
        var run = await ClusterRun.OfAsync(new RedisClusterArgs { Backups = backups });

        var disks = Objects<V1CronJob>(run.Mocks, "CronJob")
            .Select(job => job.Spec.JobTemplate.Spec.Template.Spec.Containers[0].Resources)
            .Select(disk => (Request: disk.Requests[JobSize.DiskResource], Limit: disk.Limits[JobSize.DiskResource]));
        Assert.Contains(disks, disk => $"{disk.Limit}" == "5Gi");
        Assert.All(disks, disk => Assert.Equal(disk.Limit, disk.Request));
    }

    [Fact]
    public async Task Modules_ByName_AreFilesOfTheOfficialImage()
    {
        var run = await ClusterRun.OfAsync(new RedisClusterArgs { Server = { Modules = [new("json")] } });
        var older = new RedisClusterArgs { Server = { Modules = [new("json")] }, Image = "redis:7.4.2" };

        Assert.Contains("loadmodule /usr/local/lib/redis/modules/rejson.so", ArgsChanges.Declared(run));
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => ClusterRun.OfAsync(older));
        Assert.Contains("doesn't contain the module json", refusal.Message);
    }

    /// <summary>The other programs raise their limit themselves.</summary>
    [Fact]
    public void Scripts_ThatStartNutcracker_RaiseTheLimitOfOpenFiles() => Assert.Contains(
        "ulimit -Sn", Assert.Single(PodScripts.All, script => script.Value.Contains("nutcracker")).Value);

    [Fact]
    public async Task Restart_OfPodsWithRewrittenImageNames_NeedsNoTestPod()
    {
        foreach (var variant in await s_variants)
        {
            foreach (var check in variant.Requests.Where(request => request.Type!.EndsWith(":DataCheck")))
            {
                var template = JsonSerializer.SerializeToNode(check.Inputs["template"])!;
                var pod = new DeclaredPod(
                    new JsonObject(), template["metadata"]!["annotations"]!, template["spec"]!.AsObject());
                var declared = new DeclaredChange(variant.SpecOf<DataCheckSpec>(check.Name!), null!, pod);
                var running = template.As<V1Pod>();
                running.Status = new() { Conditions = [new() { Type = "Ready", Status = "True" }] };
                foreach (var container in running.Spec.Containers.Concat(running.Spec.InitContainers))
                    container.Image = $"mirror.example/{container.Image}";

                Assert.False(new Restart(declared, OldInputs: declared, [running]).NeedsTestPod, check.Name);
            }
        }
    }

    private static IEnumerable<T> Objects<T>(RecordingMocks variant, string kind)
        where T : class => variant.Requests.Where(request => request.Type!.EndsWith($":{kind}"))
        .Select(request => JsonSerializer.SerializeToNode(request.Inputs)!.As<T>());

    private static async Task<List<RecordingMocks>> RenderAsync()
    {
        List<RecordingMocks> variants = [];
        foreach (var (_, names, runAsync) in ManifestTests.Topologies)
        {
            foreach (var name in names.Select(row => (string)row[0]))
                variants.Add((await runAsync(name)).Mocks);
        }

        return variants;
    }
}
