using Xunit.Abstractions;

namespace Kubernetes.Tests.Scaling;

/// <summary>The example twemproxy-on-nfs at the size of the system that it describes. It fills two cores.</summary>
[Trait("Category", "Soak"), Collection(WholeLabCollection.Name)]
public sealed class LargePoolTests(ITestOutputHelper output) : ProjectFixture
{
    private const int Shards = 108;
    private const int Keys = 100_000;
    private const string Pool = "sessions.pools.alpha";

    [LabFact]
    public async Task Pool_OfItsRealSize_IsDeployedCheckedAndResized_WithEveryKey()
    {
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;
        Project.WriteScenario("twemproxy-on-nfs", ("/export/redis", $"/export/{Project.Namespace}"));
        Project.Set($"{Pool}.shards", $"{Shards}");
        Project.Set($"{Pool}.resources", "{ cpu: 10m, memory: 64Mi }");
        await RunAsync("up", "--yes");
        await using var client = await ConnectAsync();
        await client.WriteAsync("key", Keys, Poll.Healing);

        await RunAsync("status");
        await RunAsync("up", "--yes", "--expect-no-changes");

        await using var workload = ProxyWorkload.Start(ConnectAsync);
        Project.Set($"{Pool}.shards", $"{Shards + 4}");
        await RunAsync("up", "--yes");
        await workload.GoesOnAsync(Poll.Healing);

        Assert.Empty(await workload.FindWrongAsync());
        await client.HasAllAsync("key", Keys);
        await RunAsync("status");
    }

    private async Task RunAsync(string command, params string[] options)
    {
        var start = TimeProvider.System.GetTimestamp();
        var run = await Project.RunAsync(command, options);
        var seconds = TimeProvider.System.GetElapsedTime(start).TotalSeconds;
        output.WriteLine($"{command}: {seconds:0} s, {run.Output.Split('\n').Length} lines");
        run.Succeeded();
    }

    private Task<ProxyClient> ConnectAsync() => Project.ConnectAsync("sessions", 22121);
}
