namespace Kubernetes.Tests.Sentinel;

/// <summary>The proxies of a Sentinel set are no stricter than its Sentinels.</summary>
public sealed class SlowScriptTests
{
    [LabFact]
    public async Task SlowScript_ClosesNoSubscriber_AndRunsOnce()
    {
        const string script = "local function now() local time = redis.call('TIME') return time[1] + time[2] / 1e6 end "
            + "local start = now() while now() - start < 4.8 do end return redis.call('INCR', 'runs')";
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("slow", """
            topology: sentinel
            downAfter: 30s
            storage: { ephemeral: {} }
            resources: { cpu: 20m, memory: 96Mi }
            sentinelResources: { cpu: 10m, memory: 48Mi }
            proxy: { resources: { cpu: 20m, memory: 64Mi } }
            """);
        (await project.UpAsync()).Succeeded();
        var live = new LiveSet(project, "slow");
        await using var client = await live.ConnectAsync("slow");
        await client.WriteAsync("first", 1, Poll.Healing);
        List<ProxyClient> subscribers = [];
        for (var count = 0; count < 10; count++)
        {
            subscribers.Add(await live.ConnectAsync("slow"));
            await Poll.UntilAsync(
                async () => await subscribers[^1].AskAsync("SUBSCRIBE", "news") is not null, Poll.Healing,
                () => "a subscriber");
        }

        await project.RedisAsync(await live.MasterAsync(), $"EVAL \"{script}\" 0");

        Assert.Equal("1", await client.SaysAsync("GET", "runs"));
        Assert.Equal("10", await client.SaysAsync("PUBLISH", "news", "still here"));
        foreach (var subscriber in subscribers)
            await subscriber.DisposeAsync();
    }
}
