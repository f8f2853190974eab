namespace Kubernetes.Tests.Storage;

/// <summary>An <c>up</c> that fails doesn't change what a later <c>destroy</c> or <c>up</c> keeps.</summary>
public sealed class FailedUpTests : ProjectFixture
{
    [LabFact]
    public async Task Protect_TheUpThatAddsItFails_RefusesDeletion()
    {
        Declare("");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("q-0", "SET key value");
        Declare("protect: true\nconfig: { tcp-backlog: many }");
        (await Project.UpAsync()).Failed("RI4813 ");

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Failed("RI4013 ");

        Assert.Equal("value", await Project.RedisAsync("q-0", "GET key"));
        Declare("");
        (await Project.UpAsync()).Succeeded();
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        void Declare(string more) => Project.WriteDeployment("q", $$"""
            topology: standalone
            storage: { ephemeral: {} }
            resources: { cpu: 10m, memory: 64Mi }
            allowDataLoss: always
            {{more}}
            """);
    }

    [LabFact]
    public async Task Up_PoolWithFewerShardsThanItsKeptData_IsRefusedAndCanBeRolledBack()
    {
        const int Keys = 100, Port = 22121;
        Declare(2);
        (await Project.UpAsync()).Succeeded();
        await using (var client = await Project.ConnectAsync("pool", Port))
            await client.WriteAsync("key", Keys, Poll.Healing);
        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        Declare(1);
        (await Project.UpAsync()).Failed("RI3466 ", "without pool-a-1");
        Declare(2);
        (await Project.UpAsync()).Succeeded();

        await using (var client = await Project.ConnectAsync("pool", Port))
            await client.HasAllAsync("key", Keys);

        void Declare(int shards) => Project.WriteDeployment("pool", $$"""
            topology: twemproxy
            pools: { a: { shards: {{shards}}, resources: { cpu: 10m, memory: 64Mi } } }
            """);
    }

    [LabFact]
    public async Task Destroy_FirstUpFailedHalfWayThroughAResource_LeavesOnlyObjectsOfOthers()
    {
        const string ForeignService = "orders-2-0-ip";
        Project.Write(replicas: 0);
        await Project.UsePlainPulumiAsync();
        await Project.KubectlAsync("create", "service", "clusterip", ForeignService, "--tcp=80");
        (await Project.UpAsync()).Failed("RI4613");
        Assert.Contains("Service/orders-0-0-ip", await Project.ObjectsAsync());

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();

        await Project.WaitUntilOnlyAsync($"Service/{ForeignService}");
    }
}
