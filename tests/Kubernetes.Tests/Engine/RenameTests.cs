namespace Kubernetes.Tests.Engine;

public sealed class RenameTests
{
    private const string Server = """
        topology: standalone
        storage: { claims: { size: 100Mi, retentionPolicy: Delete } }
        resources: { cpu: 20m, memory: 64Mi }
        """;

    [LabFact]
    public async Task Up_AnotherNameInTheStackFile_IsRefusedAndChangesNothing()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("cache", Server);
        (await project.UpAsync()).Succeeded();
        await project.RedisAsync("cache-0", "SET key value");
        var before = await project.ObjectsAsync();

        project.WriteDeployment("queue", Server);
        (await project.RunAsync("up", "--yes")).Refused(
            "RI6052 cache", "data-loss: cache: it is removed, and its PVCs are deleted");

        Assert.Equal(before.Keys.Order(), (await project.ObjectsAsync()).Keys.Order());
        Assert.Equal("value", await project.RedisAsync("cache-0", "GET key"));
    }
}
