namespace Kubernetes.Tests.Storage;

/// <summary>A single server whose append-only file was damaged.</summary>
public sealed class DamagedFileTests
{
    private const string Name = CliProject.Deployment;
    private const string Pod = $"{Name}-0";
    private const int Keys = 1000;

    [LabFact]
    public async Task Server_WithADamagedFile_WaitsUntilItIsRepaired()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment(Name, """
            topology: standalone
            storage: { claims: { size: 100Mi } }
            resources: { cpu: 20m, memory: 128Mi }
            """);
        (await project.UpAsync()).Succeeded();
        await project.ShellAsync(
            Pod, $"for i in $(seq {Keys}); do echo SET $i $i; done | sh /etc/redisinfra/cli.sh > /dev/null");
        await PodFaults.DamageAsync(project, Pod);

        await project.WaitForLogAsync(Pod, "Run: redisinfra repair data");
        (await project.RunAsync("status")).Says($"RI6060 {Pod}: ");
        (await project.RunAsync("repair", "data", "--yes")).Succeeded().Says(
            "repaired. The damaged files are in /data/");

        await project.WaitUntilReadyAsync(Pod);
        await project.WaitUntilHealthyAsync();
        Assert.InRange(int.Parse(await project.RedisAsync(Pod, "DBSIZE")), 100, Keys - 1);
        (await project.RunAsync("repair", "data")).Succeeded().Says("No server has damaged files.");
    }
}
