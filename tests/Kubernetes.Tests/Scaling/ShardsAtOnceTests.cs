using Xunit.Abstractions;

namespace Kubernetes.Tests.Scaling;

public sealed class ShardsAtOnceTests(ITestOutputHelper output)
{
    /// <summary>With fewer than seven shards, no round has two masters.</summary>
    [LabFact]
    public async Task Up_ThreeShardsAtOnce_UnderWrites_LosesNothing()
    {
        await using var project = await CliProject.CreateAsync();
        project.Write(shards: "7");
        (await project.UpAsync()).Succeeded();
        project.Write("maxUnavailable: 3\n      config: { tcp-backlog: \"500\" }", shards: "7");
        await using var workload =
            await Workload.StartAsync(new LiveCluster(project), keys: 100, TimeSpan.FromMilliseconds(20));
        await workload.GoesOnAsync(Poll.Healing);

        var result = (await project.UpAsync()).Succeeded();

        output.WriteLine($"{result.Output}\n{workload.Acknowledged} writes, longest wait {workload.TakeLongest()}");
        await workload.GoesOnAsync(Poll.Healing);
        Assert.Empty(await workload.FindLostAsync());
        result.Says("14 pods restarted, up to 3 shards at once");
    }
}
