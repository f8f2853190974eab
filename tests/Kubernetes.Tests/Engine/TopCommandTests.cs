namespace Kubernetes.Tests.Engine;

/// <summary><c>redisinfra top</c> with every topology.</summary>
[Collection(AllTopologiesCollection.Name)]
public sealed class TopCommandTests(AllTopologiesCollection.Deployed deployed)
{
    [LabFact]
    public async Task Top_WithoutAName_ReadsEveryRedis()
    {
        var project = deployed.Project;
        string[] top = ["top", "--cwd", project.Folder, "--stack", CliProject.Stack, "--load-time", "1s"];
        await using var run = new CliRun(CliRun.Launcher, top, project.Environment);

        var result = await run.EndAsync(CliProject.Limit);

        result.Succeeded().Says("alone-0", "pool-main-0", "set: busiest shards", "shards-0-0", "shards-2-0");
        Assert.DoesNotContain("zk: ", result.Output);
    }
}
