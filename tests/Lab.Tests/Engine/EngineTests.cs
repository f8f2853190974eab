using System.Net;
using System.Net.Sockets;

namespace Lab.Tests.Engine;

/// <summary>What depends on the Pulumi CLI and its plugins: backends and long runs.</summary>
public sealed class EngineTests
{
    private const string Server = """
        topology: standalone
        storage: { claims: { size: 100Mi, retentionPolicy: Delete } }
        resources: { cpu: 20m, memory: 128Mi }
        """;

    [LabFact]
    public async Task Up_StateInABucket_ContinuesAfterAKillAndAMissingImage()
    {
        await using var project = await CliProject.CreateAsync();
        var buckets = Path.Combine(Path.GetDirectoryName(project.StackFile)!, "buckets");
        Directory.CreateDirectory(Path.Combine(buckets, "state"));
        var address = FreeAddress();
        await using var s3 = new CliRun(
            await Rclone.FindAsync(CancellationToken.None),
            ["serve", "s3", buckets, "--addr", address, "--auth-key", "test,test"], project.Environment);
        await s3.WaitForAsync(address, Poll.Healing);
        project.Environment["PULUMI_BACKEND_URL"] =
            $"s3://state?endpoint={address}&disableSSL=true&s3ForcePathStyle=true&region=test";
        project.Environment["AWS_ACCESS_KEY_ID"] = project.Environment["AWS_SECRET_ACCESS_KEY"] = "test";
        project.WriteDeployment("cache", Server);
        project.Set("cache.image", "nowhere.invalid/redis:7");

        await using (var run = await StartAsync(project))
        {
            // Pulumi prints an operation before it saves it as pending. The provider only reports after that.
            await run.WaitForAsync("image \"nowhere.invalid/redis:7\" can't be pulled", Poll.Healing);
            await run.KillAsync();
        }

        project.Set("cache.image", null);
        (await project.RunAsync("up", "--yes")).Succeeded().Says("Removed the lock", "An earlier run was killed");

        (await project.RunAsync("status")).Succeeded();
        Assert.DoesNotContain("pending", (await project.RunAsync("preview", "--expect-no-changes")).Succeeded().Output);
        Assert.True(File.Exists(Path.Combine(buckets, "state/.pulumi/stacks/redis-infra/e2e.json")));
        (await project.RunAsync("destroy", "--yes")).Succeeded();
    }

    /// <summary>The program waits, so that the providers get no call. gRPC drops a connection after 30 minutes.
    /// </summary>
    [LabFact(Timeout = 45 * 60 * 1000)]
    [Trait("Category", "Soak")]
    public async Task Up_ProvidersIdleFor35Minutes_EndsWell()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("cache", Server);
        await using var run = await StartAsync(project);

        var resume = await run.SuspendAsync("RedisInfra.Stacks.dll");
        await Task.Delay(TimeSpan.FromMinutes(35));
        Assert.False(run.HasExited, run.Text);
        await resume();

        (await run.EndAsync(CliProject.Limit)).Succeeded();
        (await project.RunAsync("status")).Succeeded();
    }

    /// <summary>A first up that waits for its pod.</summary>
    private static async Task<CliRun> StartAsync(CliProject project)
    {
        var run = project.Start("up", "--yes", "--skip-preview");
        await run.WaitForAsync("Rollout cache-rollout creating", Poll.Healing);
        return run;
    }

    private static string FreeAddress()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return $"{listener.LocalEndpoint}";
    }
}
