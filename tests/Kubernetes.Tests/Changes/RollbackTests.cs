using static Kubernetes.Tests.Changes.Servers;

namespace Kubernetes.Tests.Changes;

/// <summary>One <c>up</c> with the earlier stack file rolls back a change whose servers can't start.</summary>
public sealed class RollbackTests : ProjectFixture
{
    private const int Keys = 100;

    [LabFact]
    public async Task Up_OldFileAfterServersThatCantStart_RestartsOnlyThose()
    {
        var cluster = new LiveCluster(Project);
        await using var keys = new KeyClient(cluster);
        (await Project.UpAsync()).Succeeded();
        await keys.SetAsync("key", "value");
        var before = await Project.ObjectsAsync();

        Project.Write(BrokenConfig);
        (await Project.UpAsync()).Failed("tcp-backlog");
        Project.Write();
        (await Project.RunAsync("up", "--yes")).Succeeded();

        await cluster.IsWholeAsync(Poll.Healing);

        // The first client may only know the address of the pod that was replaced.
        await using var newClient = new KeyClient(cluster);
        Assert.Equal("value", await newClient.GetAsync("key"));

        // Only the first pod had been changed.
        var after = await Project.ObjectsAsync();
        Assert.Empty(before.Keys.Except(after.Keys));
        Assert.Equal(5, LiveCluster.Pods.Count(pod => before[$"Pod/{pod}"].Uid == after[$"Pod/{pod}"].Uid));
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        // A new pod only starts if the files that it mounts still exist.
        await Project.ReplacePodsAsync(LiveCluster.Pods.First());
    }

    /// <summary>An ordered StatefulSet waits for its broken pod, whatever is declared by then.</summary>
    [LabFact]
    public async Task Up_OldFileAfterASingleServerThatCantStart_ServesItsDataAgain()
    {
        Declare("");
        (await Project.UpAsync()).Succeeded();
        await using var client = await Project.ConnectAsync("cache", LiveCluster.RedisPort);
        await client.WriteAsync("key", Keys, Poll.Healing);
        var starts = await Project.PodStartsAsync();

        Declare(BrokenConfig);
        var refusal = (await Project.UpAsync()).Failed("RI4813 ", "tcp-backlog many", "No pod was restarted");
        Assert.Equal(starts, await Project.PodStartsAsync());
        Declare($"{BrokenConfig}\nallowDataLoss: {refusal.Consent}");
        (await Project.UpAsync()).Failed("tcp-backlog");
        Declare("");
        (await Project.RunAsync("up", "--yes")).Succeeded();

        await client.HasAllAsync("key", Keys);
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        await Project.ReplacePodsAsync("cache-0");

        void Declare(string more) => Project.WriteDeployment("cache", Servers.Standalone("128Mi", more));
    }
}
