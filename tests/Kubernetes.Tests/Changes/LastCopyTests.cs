using static Kubernetes.Tests.Changes.Servers;

namespace Kubernetes.Tests.Changes;

/// <summary><c>up</c> deletes no pod that has the last copy of some data.</summary>
public sealed class LastCopyTests
{
    [LabFact]
    public async Task Up_UnreadyReplicaWithTheLastCopyInMemory_KeepsItsPod()
    {
        await using var project = await CliProject.CreateAsync();
        WriteSet(project, "64Mi");
        (await project.UpAsync()).Succeeded();
        var isFirstMaster = (await project.RedisAsync("cache-0", "ROLE")).StartsWith("master");
        var (master, replica) = isFirstMaster ? ("cache-0", "cache-1") : ("cache-1", "cache-0");
        await project.RedisAsync(master, "SET key value");
        await Poll.UntilAsync(
            async () => await project.RedisAsync(replica, "GET key") == "value", Poll.Healing, () => "a copy");
        var uid = await project.UidAsync(replica);

        // Nothing promotes the replica, and the master loses its memory.
        await project.ShellAsync(replica, ": > /run/redisinfra/leaving");
        await project.RedisAsync(replica, "CONFIG SET replica-priority 0 masterauth wrong");
        await project.DeletePodsAsync(master);
        await Poll.UntilAsync(
            async () => (await project.PodsAsync()).Any(pod => pod.Name == replica && !pod.Ready), Poll.Healing,
            () => $"{replica} isn't ready");

        var empty = await project.UidAsync(master);
        WriteSet(project, "80Mi");
        await using (var run = project.Start("up", "--yes", "--skip-preview"))
        {
            // Both pods block the update, and are judged at the same time.
            await Poll.UntilAsync(
                async () => (await project.PodsAsync()).Any(pod => pod.Name == master && pod.Uid != empty),
                Poll.Healing, () => $"the empty {master} is replaced:\n{run.Text}");
            await run.WaitForAsync($"RI4671 {replica}", Poll.Healing);
            await run.InterruptAsync();
            (await run.EndAsync(Poll.Healing)).Failed($"RI4671 {replica}");
        }

        Assert.Equal(uid, await project.UidAsync(replica));
        Assert.Equal("value", await project.RedisAsync(replica, "GET key"));
    }

    private static void WriteSet(CliProject project, string memory) => project.WriteDeployment("cache", $$"""
        topology: sentinel
        replicasPerShard: 1
        minReplicasToWrite: 0
        proxy: none
        {{NoPersistence}}
        storage: { claims: { size: 100Mi } }
        resources: { cpu: 20m, memory: {{memory}} }
        sentinelResources: { cpu: 10m, memory: 48Mi }
        """);
}
