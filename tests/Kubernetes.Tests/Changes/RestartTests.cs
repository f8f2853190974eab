using static Kubernetes.Tests.Changes.Servers;

namespace Kubernetes.Tests.Changes;

/// <summary>A server whose files a restart couldn't load as they are writes a new AOF first.</summary>
public sealed class RestartTests : ProjectFixture
{
    [LabFact]
    public async Task Up_LessMemoryPersistenceOrFewerDatabases_KeepsTheKeys()
    {
        Project.WriteDeployments(
            ("shrinks", Standalone("256Mi", "config: { auto-aof-rewrite-percentage: 0 }")),
            ("saves", Standalone("64Mi", NoPersistence)));
        (await Project.UpAsync()).Succeeded();
        // The AOF keeps the deleted keys, which wouldn't fit into less memory.
        await Project.FillAsync("shrinks-0", keys: 700);
        await Project.RedisAsync("shrinks-0", "FLUSHALL");
        await Project.RedisAsync("shrinks-0", "SET key value");
        await Project.RedisAsync("saves-0", "SET key value");
        Assert.Contains("maximum allowed size", await Project.RedisAsync("saves-0", "SETRANGE big 500000000 x"));

        Project.WriteDeployments(("shrinks", Standalone("64Mi")), ("saves", Standalone("64Mi")));
        (await Project.UpAsync()).Succeeded();
        Assert.Equal("value", await Project.RedisAsync("shrinks-0", "GET key"));

        await FewerDatabasesAreRefusedWhileOneHasKeysAsync();
        Assert.Equal("value", await Project.RedisAsync("saves-0", "GET key"));
    }

    private async Task FewerDatabasesAreRefusedWhileOneHasKeysAsync()
    {
        await Project.RedisAsync("saves-0", "-n 9 SET scratch 1");
        Project.WriteDeployments(
            ("shrinks", Standalone("64Mi")), ("saves", Standalone("64Mi", "config: { databases: 4 }")));
        (await Project.UpAsync()).Failed("RI4808 ");

        await Project.RedisAsync("saves-0", "-n 9 FLUSHDB");
        (await Project.UpAsync()).Succeeded();
    }
}
