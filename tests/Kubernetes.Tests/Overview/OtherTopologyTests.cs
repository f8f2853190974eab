using RedisInfra.Admin.Resp;
using static Kubernetes.Tests.Harness.TopologyTrial;

namespace Kubernetes.Tests.Overview;

/// <summary>The topologies that <see cref="FailoverTopologyTests"/> doesn't have, in every run.</summary>
[Trait("Category", "Default")]
public sealed class OtherTopologyTests
{
    [LabFact]
    public Task Standalone_LosesItsPodAndGetsMemory_LosesNoWrite() => RunAsync("standalone");

    [LabFact]
    public Task Twemproxy_LosesAPodAndGetsAShard_LosesNoWrite() => RunAsync("twemproxy");

    /// <summary>Without monitoring: the lab's ZooKeeper has no Prometheus provider.</summary>
    [LabFact]
    public async Task Zookeeper_LosesAPod_LosesNoNode()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(
            Name, $"topology: zookeeper\ntls: {{}}\n{Claims}\nresources: {{ cpu: 20m, memory: 256Mi }}");
        (await project.UpAsync()).Succeeded();
        var tls = new TlsSettings
        {
            CaCertificate = await project.OutputAsync("caCertificates", Name),
        };
        await using var client = new ZookeeperClient(
            await project.AddressAsync(Name), (tls, $"{Name}.{project.Namespace}.svc"));
        await client.CreateAsync("/kept", "yes");

        await ReplaceAsync(project, $"{Name}-0");

        Assert.Equal("yes", await client.ReadAsync("/kept"));
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }
}
