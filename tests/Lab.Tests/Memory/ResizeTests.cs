using RedisInfra.Model.Rollout;
using static Lab.Tests.Memory.StressedServer;

namespace Lab.Tests.Memory;

/// <summary>Servers get more memory while they run.</summary>
public sealed class ResizeTests
{
    private const string Claims = "storage: { claims: { size: 1Gi } }";

    [LabFact]
    public async Task Up_TwiceTheMemory_RestartsNothing_AndFullServersAcceptWritesAgain()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployments(
            ("bare", $"topology: standalone\nstorage: {{ ephemeral: {{}} }}\npersistence: {Persistence["none"]}"),
            ("set", $"topology: sentinel\nreplicas: 1\nmaxMemoryPercent: 30\n{Claims}"),
            ("shards", $"topology: cluster\n{Claims}"));
        string[] names = ["bare", "set", "shards"];
        Array.ForEach(names, name => project.Set($"{name}.resources", "{ cpu: 20m, memory: 192Mi }"));
        (await project.UpAsync()).Succeeded();
        await using var bare = await ConnectAsync(project, "bare", "bare-0");
        Assert.StartsWith("OOM", await bare.WriteAsync(Small));
        await using var applications = await Applications.InsideAsync(project, "set", "shards");
        // The Deployment of the proxies restarts them for the label.
        const string WithoutProxies = "app.kubernetes.io/component!=proxy";
        var starts = await project.PodStartsAsync(WithoutProxies);

        // From this size on, the agent requests more CPU too.
        Array.ForEach(names, name => project.Set($"{name}.resources", "{ cpu: 30m, memory: 384Mi }"));
        project.Set("set.pod", "{ labels: { team: shop } }");
        var result = await project.RunAsync("up", "--yes", "--fail-on", "data-loss");

        result.Succeeded().Says("resize: bare: bare-0: each pod grows in place", "resize: set: ", "resize: shards: ");
        Assert.DoesNotContain("restart: bare", result.Output);
        Assert.DoesNotContain("restart: shards", result.Output);
        Assert.Equal(starts, await project.PodStartsAsync(WithoutProxies));
        Assert.Equal("OK", await bare.AskAsync("SET", "more", new string('x', 1 << 20)));
        Assert.Equal(MemoryBudget.SafeData(384 << 20), await MaxMemoryAsync(project, "bare-0"));
        Assert.Equal((384L << 20) * 30 / 100, await MaxMemoryAsync(project, "set-1"));
        Assert.Equal(MemoryBudget.Create(384 << 20).Data, await MaxMemoryAsync(project, "shards-2-1"));
        Assert.Equal("shop", (string?)(await project.GetAsync("Pod", "set-0"))!["metadata"]!["labels"]!["team"]);
        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        (await project.RunAsync("status")).Succeeded();
    }

    [LabFact]
    public async Task Server_ThatHasGrown_HoldsTwiceTheDataDuringASave_AndAfterARestart()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("full", $"topology: standalone\nresources: {{ cpu: 10m, memory: 128Mi }}\n{Claims}");
        (await project.UpAsync()).Succeeded();
        await using var small = await ConnectAsync(project, "full", "full-0");
        Assert.StartsWith("OOM", await small.WriteAsync(Small));
        var keys = (await small.InfoAsync()).KeyCount;

        project.Set("full.resources.memory", "256Mi");
        (await project.UpAsync()).Succeeded().Says("1 pod grown in place");

        await using var server = await ConnectAsync(project, "full", "full-0");
        Assert.StartsWith("OOM", await server.WriteAsync(Small));
        Assert.InRange((await server.InfoAsync()).KeyCount, 2 * keys, long.MaxValue);
        await server.AskAsync("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "rdb-key-save-delay", "100");
        await server.UntilAsync(IsIdle, "no save runs");
        await server.AskAsync("BGREWRITEAOF");
        await server.WriteAsync(Small);
        await server.UntilAsync(IsIdle, "the save ends");
        await server.AssertNeverKilledAsync();

        await project.ReplacePodsAsync("full-0");
        Assert.Equal(server.MaxMemory, await MaxMemoryAsync(project, "full-0"));
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    [LabFact]
    public async Task Up_NodeHasNoRoom_StopsWhileTheServerServes_AndTheOldFileWorks()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("full", $"topology: standalone\nresources: {{ cpu: 10m, memory: 128Mi }}\n{Claims}");
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("full-0", "SET key kept");
        var (starts, maxMemory) = (await project.PodStartsAsync(), await MaxMemoryAsync(project, "full-0"));

        project.Set("full.resources.memory", "4Ti");
        (await project.RunAsync("preview")).Refused("RI4679 ", "only has");

        // Without the ClusterRole, only the kubelet can tell.
        await project.UsePublishedRolesAsync(hasClusterRole: false);
        (await project.UpAsync()).Failed("RI4679 ", "full-0 can't grow in place", TemplateAnnotation.RestartKey);

        var server = (await project.GetAsync("Pod", "full-0"))!["spec"]!["containers"]![0]!;
        Assert.Equal("128Mi", (string?)server["resources"]!["limits"]!["memory"]);
        Assert.Equal(maxMemory, await MaxMemoryAsync(project, "full-0"));
        project.Set("full.resources.memory", "128Mi");
        (await project.RunAsync("up", "--yes", "--fail-on", "restart,data-loss")).Succeeded();
        Assert.Equal(starts, await project.PodStartsAsync());
        (await project.RunAsync("status")).Succeeded();

        project.Set("full.resources.memory", "160Mi");
        project.RequestRestart("full");
        (await project.RunAsync("up", "--yes")).Succeeded().Says("restart: full: 1 pod restarts", "1 pod restarted");
        Assert.Equal("kept", await project.RedisAsync("full-0", "GET key"));
    }

    private static async Task<long> MaxMemoryAsync(CliProject project, string pod) =>
        long.Parse((await project.RedisAsync(pod, "CONFIG GET maxmemory")).Split('\n')[1]);
}
