namespace Kubernetes.Tests.Agents;

/// <summary>The kubelets stop, which all pods of the lab notice.</summary>
[Collection(WholeLabCollection.Name)]
public sealed class NodeAgentTests(SentinelSet set) : IClassFixture<SentinelSet>
{
    [LabFact]
    public async Task NodeAgent_IsAwayForAWhile_ClientsGoOn()
    {
        await set.Live.FollowAsync(3);
        var before = await set.Live.MasterAsync();
        await using var workload = ProxyWorkload.StartNumbered(set.ByProxy);
        await workload.GoesOnAsync(Poll.Healing);
        workload.TakeLongest();
        await using (await PodFaults.StopKubeletsAsync())
        {
            await workload.GoesOnAsync(Poll.Healing);
        }

        await workload.GoesOnAsync(Poll.Healing);
        var longest = workload.TakeLongest();
        Assert.Empty(await workload.FindWrongAsync());
        Assert.Equal(before, await set.Live.MasterAsync());
        TimeLimitException.ThrowIfOver(TimeSpan.FromSeconds(15), longest, "a write");
        Console.WriteLine($"the same master; a write waited {longest.TotalMilliseconds:0} ms at most; none lost");
    }
}
