namespace Kubernetes.Tests.Health;

/// <summary>Somebody makes several changes with kubectl, and one up reverts them all.</summary>
public sealed class ManualChangesTests : ProjectFixture
{
    /// <summary>Each of these keys is in another shard.</summary>
    private static readonly string[] s_keys = ["a", "b", "c"];
    private static readonly string[] s_entryPods = ["alone-0", "shards-0-0"];

    [LabFact]
    public async Task Up_SeveralChangesAtOnce_RevertsAllAndKeepsTheKeys()
    {
        Project.WriteDeployments(
            ("alone", SmallDeployment.LinesOf("standalone")),
            ("shards", $"{SmallDeployment.LinesOf("cluster")}\nreplicasPerShard: 0"));
        (await Project.UpAsync()).Succeeded();
        await AssertRepliesAsync("SET {0} kept", "OK");

        await Project.KubectlAsync("scale", "statefulset", "alone", "--replicas=2");
        await Project.KubectlAsync("delete", "service", "shards");
        await Project.KubectlAsync("delete", "statefulset", "shards-0", "--cascade=orphan");
        await Project.KubectlAsync("set", "resources", "statefulset", "shards-1", "-c", "redis", "--requests=cpu=7m");
        await Project.KubectlAsync("delete", "poddisruptionbudget", "shards-2");

        var status = await StatusAnswer.ReadAsync(Project);
        Assert.True(status.Command.Exit == 1, status.Command.Output);
        Assert.True(status.Names("StatefulSet alone", "RI4903"), status.Command.Output);
        Assert.True(status.Names("Service shards", "RI4901"), status.Command.Output);
        Assert.True(status.Names("StatefulSet shards-0", "RI4901"), status.Command.Output);
        Assert.True(status.Names("StatefulSet shards-1", "RI4906"), status.Command.Output);
        Assert.True(status.Names("PodDisruptionBudget shards-2", "RI4901"), status.Command.Output);

        (await Project.UpAsync()).Succeeded();

        (await Project.RunAsync("status")).Succeeded();
        await AssertRepliesAsync("GET {0}", "kept");
    }

    private async Task AssertRepliesAsync(string command, string reply)
    {
        foreach (var pod in s_entryPods)
        {
            foreach (var key in s_keys)
                Assert.Contains(reply, await Project.RedisAsync(pod, $"-c {string.Format(command, key)}"));
        }
    }
}
