using Xunit.Abstractions;

namespace Lab.Tests.Memory;

/// <summary>The highest rate of <see cref="ServingBench"/> makes no replica count as far behind.</summary>
[Collection(WholeLabCollection.Name)]
[Trait("Category", "Soak")]
public sealed class LagUnderLoadTests(ITestOutputHelper output) : ProjectFixture
{
    private const int WritesPerSecond = 20_000;

    [LabFact]
    public async Task Replica_OfAFullServerThatForks_StaysReady()
    {
        ThreadPool.SetMinThreads(64, 64);
        await Project.CreateClaimAsync("backups");
        Project.WriteDeployment("full", ServingBench.Lines("sentinel", "redis", "resources: { memory: 512Mi }"));
        (await Project.UpAsync()).Succeeded();
        var full = await FullDeployment.ConnectAsync(Project, "full");
        await full.FillAsync();
        var readySince = await ReadySinceAsync();

        // The full sync is last, because it replaces the replica's pod.
        foreach (var operation in (string[])["rest", "AOF rewrite", "backup", "full sync"])
        {
            var serving = await full.MeasureAsync(full.Master.Address, WritesPerSecond, operation);
            output.WriteLine($"{operation}: {serving.Took.TotalSeconds:0} s, {serving.Errors} errors");

            Assert.DoesNotContain("lacks writes", (await Project.RunAsync("events", "full")).Succeeded().Output);
            if (operation != "full sync")
                Assert.Equal(readySince, await ReadySinceAsync());
        }
    }

    private Task<string> ReadySinceAsync() => Project.KubectlAsync(
        "get", "pods", "-l", CliProject.MemberLabels("full"), "-o",
        "jsonpath={.items[*].status.conditions[?(@.type=='Ready')].lastTransitionTime}");
}
