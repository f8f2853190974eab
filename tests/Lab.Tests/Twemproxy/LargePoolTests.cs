namespace Lab.Tests.Twemproxy;

/// <summary>The example twemproxy-on-nfs at the size of its system, and at a size that two cores can carry.</summary>
[Trait("Category", "Soak"), Collection(WholeLabCollection.Name)]
public sealed class LargePoolTests : ProjectFixture
{
    private const int Keys = 100_000;
    private const string Pool = "sessions.pools.alpha";

    [LabTheory]
    [InlineData(27)]
    [InlineData(108)]
    public async Task Pool_OfManyShards_IsDeployedCheckedAndResized_WithEveryKey(int shards)
    {
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;
        Project.WriteScenario("twemproxy-on-nfs", ("/export/redis", $"/export/{Project.Namespace}"));
        Project.Set($"{Pool}.shards", $"{shards}");
        Project.Set($"{Pool}.resources", "{ cpu: 10m, memory: 64Mi }");
        (await RunAsync("up", "--yes")).Succeeded();
        await using var client = await ConnectAsync();
        await client.WriteAsync("key", Keys, Poll.Healing);
        List<CliResult> checks = [await RunAsync("status"), await RunAsync("up", "--yes", "--expect-no-changes")];

        await using var workload = ProxyWorkload.Start(ConnectAsync);
        Project.Set($"{Pool}.shards", $"{shards + 4}");
        (await RunAsync("up", "--yes")).Succeeded();
        await workload.GoesOnAsync(Poll.Healing);

        Assert.Empty(await workload.FindWrongAsync());
        await client.HasAllAsync("key", Keys);
        checks.Add(await RunAsync("status"));
        Assert.All(checks, check => check.Succeeded());
    }

    private async Task<CliResult> RunAsync(string command, params string[] options)
    {
        var start = TimeProvider.System.GetTimestamp();
        var run = await Project.RunAsync(command, options);
        var seconds = TimeProvider.System.GetElapsedTime(start).TotalSeconds;
        Timeline.Print($"{command}: {seconds:0} s, {run.Output.Split('\n').Length} lines, exit code {run.Exit}");
        if (run.Exit != 0)
            Timeline.Print(run.Output);
        return run;
    }

    private Task<ProxyClient> ConnectAsync() => Project.ConnectAsync("sessions", 22121);
}
