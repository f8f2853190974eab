using RedisInfra.Model.Health.Declared;

namespace Kubernetes.Tests.Health;

/// <summary>What a restore of objects and an interrupted run do to a deployment.</summary>
public sealed class OutsideEventsTests : ProjectFixture
{
    /// <summary>Each of these keys is in another shard.</summary>
    private static readonly string[] s_keys = ["a", "b", "c"];
    private static readonly string[] s_members = ["shards-0-0", "shards-1-0", "shards-2-0"];

    [LabFact]
    public async Task Members_TheirServicesAreRestored_FindTheirNewIps()
    {
        Project.WriteDeployment("shards", $"{SmallDeployment.LinesOf("cluster")}\nreplicasPerShard: 0");
        (await Project.UpAsync()).Succeeded();
        foreach (var key in s_keys)
            Assert.Contains("OK", await Project.RedisAsync(s_members[0], $"-c SET {key} kept"));

        await MembersFindTheirNewIpsAsync();
    }

    [LabFact]
    public async Task Preview_ScaleOutOfAPoolWasInterrupted_ShowsTheMove()
    {
        const int Keys = 100, Port = 22121;
        const string NewShard = "pool-a-1";
        DeclarePool(shards: 1);
        (await Project.UpAsync()).Succeeded();
        await using var client = await Project.ConnectAsync("pool", Port);
        await client.WriteAsync("key", Keys, Poll.Healing);

        DeclarePool(shards: 2);
        await using (var run = Project.Start("up", "--yes", "--skip-preview"))
        {
            await Poll.UntilAsync(
                async () => run.HasExited || await Project.UidAsync(NewShard) != "", Poll.Healing, () => run.Text);
            await run.InterruptAsync();
            Assert.DoesNotContain("moved in", (await run.EndAsync(Poll.Healing)).Failed().Output);
        }

        await Project.WaitUntilReadyAsync(NewShard);
        (await Project.RunAsync("status")).Failed("RI4909 pool");
        (await Project.RunAsync("preview")).Succeeded().Says("would move", $"{NewShard} joins the ring");

        (await Project.UpAsync()).Succeeded().Says("moved in");
        await client.HasAllAsync("key", Keys);
    }

    /// <summary>After a restore, the Services have new IPs, and new pods mount the Secret with the old ones.</summary>
    private async Task MembersFindTheirNewIpsAsync()
    {
        List<string> ips = [];
        foreach (var service in s_members.Select(member => $"{member}-ip"))
        {
            var manifest = await ObjectBackup.ExportAsync(Project, Kinds.Service, service);
            await Project.KubectlAsync("delete", "service", service);
            await ObjectBackup.RestoreAsync(Project, manifest);
            ips.Add(await Project.AddressAsync(service));
        }

        await Project.ReplacePodsAsync(s_members);

        var view = "";
        foreach (var member in s_members)
            await Poll.UntilAsync(() => KnowsAllIpsAsync(member), Poll.Healing, () => $"{member} knows {view}");
        await Project.WaitUntilHealthyAsync();
        await AssertKeysAsync();

        async Task<bool> KnowsAllIpsAsync(string member)
        {
            view = await Project.RedisAsync(member, "CLUSTER NODES");
            return ips.All(ip => view.Contains($" {ip}:"));
        }
    }

    private void DeclarePool(int shards) => Project.WriteDeployment("pool", $$"""
        topology: twemproxy
        proxy: { resources: { cpu: 20m, memory: 64Mi } }
        pools: { a: { shards: {{shards}}, {{SmallDeployment.Small}}, {{SmallDeployment.Claims}} } }
        """);

    private async Task AssertKeysAsync()
    {
        foreach (var key in s_keys)
            Assert.Contains("kept", await Project.RedisAsync(s_members[0], $"-c GET {key}"));
    }
}
