using System.Text;
using System.Text.Json.Nodes;
using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>The steps of docs/how-to/take-over.md, on installations that are laid out as charts do it.</summary>
public sealed class ChartTests(ITestOutputHelper output) : TakeoverLab(output)
{
    private const string Small = $"{Charts.Login}\nresources: {{ cpu: 20m }}\nstorage: {{ claims: {{ size: 1Gi }} }}";

    private Charts Old => new(Project);

    private ManyKeys Keys => new(Project, Charts.Password);

    [LabFact]
    public async Task SingleServer_IsInspected_Rehearsed_AndTakenOver()
    {
        await Old.SingleAsync();
        await Keys.FillAsync(Charts.Selector, Million);
        var before = await Keys.DigestAsync(Charts.Selector);
        await using var inspect = new CliRun(
            CliRun.Launcher, ["inspect", "--service", "r-redis-master", "-n", Project.Namespace, "--name", "orders"],
            Project.Environment);
        var printed = (await inspect.EndAsync(CliProject.Limit)).Succeeded().Output;
        var lines = printed[printed.IndexOf("    orders:", StringComparison.Ordinal)..].Replace("\n    ", "\n").Trim();
        Output.WriteLine(printed);
        await StartClientsAsync($"r-redis-master:6379,password={Charts.Password}");

        Project.WriteDeployments(lines);
        (await UpAsync()).Says("data: orders: rehearses the takeover", "None differs");
        Project.WriteDeployments(lines.Replace("rehearse: true", ""));
        (await UpAsync()).Says("delete statefulset/r-redis-master", "Don't run helm uninstall");

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
        await Project.KubectlAsync("delete", "statefulset/r-redis-master");
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        // As helm uninstall would do.
        await Project.KubectlAsync("delete", "service/r-redis-master");
        Project.WriteDeployments(lines[..lines.IndexOf("  takeOver:", StringComparison.Ordinal)]);
        await UpAsync();
        Assert.Contains("orders", await Project.KubectlAsync("get", "service/r-redis-master", "-o", "wide"));
    }

    [LabFact]
    public async Task SentinelSet_UnderClientsThatAskSentinels_IsTakenOver()
    {
        await Old.SentinelAsync();
        await Keys.FillAsync(Charts.Selector, Million);
        var before = await Keys.DigestAsync(Charts.Selector);
        await StartClientsAsync($"r-redis:26379,serviceName=mymaster,password={Charts.Password}");

        Write("sentinel, replicasPerShard: 1", "r-redis");
        (await Project.RunAsync("preview")).Failed("RI8009", "set masterName to mymaster");
        Write("sentinel, replicasPerShard: 1, masterName: mymaster", "r-redis");
        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
    }

    [LabFact]
    public async Task Cluster_UnderClientsThatKnowItsPods_IsTakenOver()
    {
        await Old.ClusterAsync();
        await Keys.FillAsync(Charts.Selector, Million);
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
        await Keys.FillAsync(await Project.AddressAsync("twemproxy"), 22121, 20_000, isProxy: true);
        var before = await Keys.DigestAsync(Charts.Selector);
        await StartClientsAsync($"twemproxy:22121,proxy=Twemproxy,password={Charts.Password}");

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

    [LabFact]
    public async Task SourceFailsOverDuringTheCopy_AndRestartsAfterTheSwitch_OneSideIsWritable()
    {
        await Old.SentinelAsync();
        await Keys.FillAsync(Charts.Selector, Million / 2);
        var before = await Keys.DigestAsync(Charts.Selector);
        Write("standalone", "r-redis", ", allowClientChanges: true");

        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await Poll.UntilAsync(async () => run.HasExited || await RecordAsync() != "", Limit, () => run.Text);
            await Old.CliAsync("r-redis-node-0", "-p 26379 SENTINEL FAILOVER mymaster");
            (await run.EndAsync(Limit)).Succeeded().Says("The copy starts again");
        }

        await Project.DeletePodsAsync("r-redis-node-2");
        await Project.KubectlAsync("wait", "pod/r-redis-node-2", "--for=create");
        await Project.KubectlAsync(
            "wait", "pod/r-redis-node-2", "--for=jsonpath={.status.conditions[0].reason}=SchedulingGated");
        // The shell may end with its container.
        await Record.ExceptionAsync(() => Old.CliAsync("r-redis-node-0", "SHUTDOWN NOSAVE"));
        await Project.KubectlAsync(
            "wait", "pod/r-redis-node-0", "--for=jsonpath={.status.containerStatuses[0].restartCount}=1");
        await Project.KubectlAsync("wait", "pod/r-redis-node-0", "--for=condition=Ready");
        Assert.Equal("OK", await Old.CliAsync("r-redis-node-0", "SET k:0 old"));
        (await UpAsync()).Says("RI8018");

        Assert.StartsWith("NOREPLICAS", await Old.CliAsync("r-redis-node-0", "SET k:0 old"));
        Assert.Equal(before, await Keys.DigestAsync(Ours));
    }

    /// <summary>By time alone, few kills would hit the copy or the switch. So most wait until that begins.</summary>
    [LabFact]
    [Trait("Category", "Soak")]
    public async Task UpIsKilledTwentyTimes_NoWriteIsLost()
    {
        await Old.SingleAsync();
        await Keys.FillAsync(Charts.Selector, Million / 10);
        var before = await Keys.DigestAsync(Charts.Selector);
        await StartClientsAsync($"r-redis-master:6379,password={Charts.Password}");
        Write("standalone", "r-redis-master");

        for (var kill = 0; kill < 20; kill++)
        {
            var record = await RecordAsync();
            await using var run = Project.Start("up", "--yes", "--skip-preview");
            var (sign, seconds) = kill switch
            {
                < 4 => (null, 12),
                < 14 => ("Copying", 2),
                < 19 => ("\"place\"", 0),
                _ => ("Switching", 0.0),
            };
            await Poll.UntilAsync(
                async () => sign is null || run.HasExited
                    || (await RecordAsync() is var now && FenceIn(now) != FenceIn(record)
                        && (now.Contains(sign) || !now.Contains("Copying"))),
                Limit, () => run.Text);
            await Task.Delay(TimeSpan.FromSeconds(Random.Shared.NextDouble() * seconds));
            await run.KillAllAsync();
            Output.WriteLine($"killed at: {await RecordAsync()}");
        }

        await UpAsync();

        await ClientsWentOnAsync();
        Assert.Equal(before, await Keys.DigestAsync(Ours));
        Assert.StartsWith("NOREPLICAS", await Old.CliAsync("r-redis-master-0", "SET k:0 old"));
    }

    private void Write(string topology, string service, string more = "") => Project.WriteDeployment(
        "orders",
        $"topology: {topology.Replace(", ", "\n")}\n{Small}\naliases: [ {service} ]\n"
        + $"takeOver: {{ service: {service}{more} }}");

    /// <summary>Each copy has another one.</summary>
    private static string FenceIn(string record) => record == "" ? "" : $"{JsonNode.Parse(record)!["fence"]}";

    private async Task<string> RecordAsync() => Encoding.UTF8.GetString(Convert.FromBase64String(
        await Project.KubectlAsync(
            "get", "secret/orders-takeover", "--ignore-not-found", "-o", "jsonpath={.data.record}")));
}
