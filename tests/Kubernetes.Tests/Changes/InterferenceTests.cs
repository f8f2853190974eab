using System.Diagnostics;

namespace Kubernetes.Tests.Changes;

/// <summary>A webhook, a second run and a blocking script interfere with one Sentinel set, one after another.</summary>
public sealed class InterferenceTests : ProjectFixture
{
    private const string Name = "busy";
    private const int Keys = 1000;

    /// <summary>The script writes first, so that SCRIPT KILL can't end it.</summary>
    private const string BlockingScript =
        "local function now() return tonumber(redis.call('TIME')[1]) end "
        + "redis.call('INCR', 'runs') local start = now() while now() - start <= 30 do end";

    [LabFact(Timeout = 30 * 60 * 1000)]
    public async Task Set_WebhookTwoUpsAndABlockedMaster_LosesNoWrite()
    {
        await using var webhook = new PodWebhook(Project.Namespace);
        await webhook.RegisterAsync();
        Declare(cpuLimit: "1");
        (await Project.UpAsync()).Succeeded();
        var live = new LiveSet(Project, Name);
        await using var client = await live.ConnectAsync(Name);
        await client.WriteAsync("key", Keys, Poll.Healing);

        await MutatedPodsAreLeftAloneAsync();
        await OnlyOneOfTwoUpsRollsAsync();
        await client.HasAllAsync("key", Keys);
        await BlockedMasterLosesNothingAsync(live, client);
        await client.HasAllAsync("key", Keys);
    }

    private void Declare(string cpuLimit) => Project.WriteDeployment(Name, $$"""
        topology: sentinel
        storage: { claims: { size: 100Mi } }
        resources: { cpu: 20m, cpuLimit: "{{cpuLimit}}", memory: 128Mi }
        agent: { resources: { cpu: 10m, cpuLimit: "{{cpuLimit}}", memory: 128Mi } }
        sentinelResources: { cpu: 10m, memory: 48Mi }
        proxy: { resources: { cpu: 20m, memory: 64Mi } }
        """);

    private async Task MutatedPodsAreLeftAloneAsync()
    {
        await MembersAreMutatedAsync();
        (await Project.RunAsync("status")).Succeeded();
        var starts = await Project.PodStartsAsync();

        (await Project.RunAsync("up", "--yes", "--refresh")).Succeeded();

        Assert.Equal(starts, await Project.PodStartsAsync());
    }

    private async Task OnlyOneOfTwoUpsRollsAsync()
    {
        var before = await Project.PodsAsync(CliProject.MemberLabels(Name));
        Declare(cpuLimit: "50m");

        var results = await Task.WhenAll(Project.UpAsync(), Project.UpAsync());

        var succeededFirst = results.OrderBy(result => result.Exit).ToList();
        succeededFirst[0].Succeeded();
        succeededFirst[1].Failed("RI5002");
        Assert.All(results, result => Assert.DoesNotContain("Removed the lock", result.Output));
        Assert.All(results, result => Assert.DoesNotContain("An earlier run was killed", result.Output));
        foreach (var pod in before)
            Assert.NotEqual(pod.Uid, await Project.UidAsync(pod.Name));
        await MembersAreMutatedAsync();
        (await Project.RunAsync("status")).Succeeded();
    }

    private async Task BlockedMasterLosesNothingAsync(LiveSet live, ProxyClient client)
    {
        var starts = await Project.PodStartsAsync();
        var master = await live.MasterAsync();
        var clock = Stopwatch.StartNew();
        // The script's connection is closed if its server becomes a replica.
        var script = Project.RedisAsync(master, $"EVAL \"{BlockingScript}\" 0 || true");
        var blocking = WriteUntilAsync(client, "during", () => script.IsCompleted);
        await script;
        Assert.True(clock.Elapsed >= TimeSpan.FromSeconds(30), $"The script has ended after {clock.Elapsed}.");
        var acknowledged = await blocking;

        // The old master may acknowledge writes before it learns of a failover.
        clock.Restart();
        acknowledged.AddRange(await WriteUntilAsync(client, "after", () => clock.Elapsed.TotalSeconds > 20));
        await Project.WaitUntilHealthyAsync();

        Assert.NotEmpty(acknowledged);
        await client.HasAllAsync("key", Keys);
        foreach (var key in acknowledged)
            Assert.Equal(key, await client.TryGetAsync(key));
        Assert.Equal(starts, await Project.PodStartsAsync());
    }

    /// <summary>Returns the keys whose writes were acknowledged. Each key has its name as its value.</summary>
    private static async Task<List<string>> WriteUntilAsync(ProxyClient client, string prefix, Func<bool> isDone)
    {
        List<string> acknowledged = [];
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var number = 0; !isDone(); number++)
        {
            var key = $"{prefix}:{number}";
            if (await client.TrySetAsync(key, key))
                acknowledged.Add(key);
            await pace.WaitForNextTickAsync();
        }

        return acknowledged;
    }

    private async Task MembersAreMutatedAsync()
    {
        var members = await Project.ListAsync("Pod", CliProject.MemberLabels(Name));
        Assert.NotEmpty(members);
        foreach (var pod in members)
        {
            var server = pod["spec"]!["containers"]![0]!;
            Assert.NotNull(pod["metadata"]!["labels"]![PodWebhook.Label]);
            Assert.Contains(PodWebhook.Variable, server["env"]!.ToJsonString());
            Assert.Equal(PodWebhook.CpuRequest, (string?)server["resources"]!["requests"]!["cpu"]);
        }
    }
}
