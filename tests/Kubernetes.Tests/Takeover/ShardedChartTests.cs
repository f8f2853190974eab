using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>The steps of docs/how-to/take-over.md for a Redis Cluster and for twemproxy.</summary>
public sealed class ShardedChartTests(ITestOutputHelper output) : ChartLab(output)
{
    [LabFact]
    public async Task Cluster_UnderClientsThatKnowItsPods_IsTakenOver()
    {
        await Old.ClusterAsync();
        await Keys.FillAsync(Charts.Selector, KeyCount);
        var before = await Keys.DigestAsync(Charts.Selector);
        await StartClientsAsync($"r-redis-cluster:6379,password={Charts.Password}", ",cluster=yes");

        Write("cluster, shards: 4, replicasPerShard: 0", "r-redis-cluster");
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
    }

    [LabFact]
    public async Task Twemproxy_ByItsFile_IsTakenOver()
    {
        var file = await Old.TwemproxyAsync();
        await Keys.FillAsync(await Project.AddressAsync("twemproxy"), 26379, 20_000, isProxy: true);
        var before = await Keys.DigestAsync(Charts.Selector);
        await StartClientsAsync($"twemproxy:26379,proxy=Twemproxy,password={Charts.Password}");

        Project.WriteDeployment("orders", $$"""
            {{OpenPool(3)}}
            {{Charts.Login}}
            aliases: [ twemproxy ]
            takeOver: { nutcrackerFile: {{Path.GetFileName(file)}} }
            """);
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
    }
}
