namespace Kubernetes.Tests.Storage;

/// <summary>An <c>up</c> that fails doesn't change what a later <c>up</c> keeps.</summary>
public sealed class FailedUpTests : ProjectFixture
{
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
}
