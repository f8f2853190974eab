using RedisInfra.Redis.Resp;

namespace Lab.Tests.Servers;

/// <summary>A master with the default storage and timeouts fails, with a current or a stale replica.</summary>
public abstract class FailoverJourney(Journey.State state, string topology) : Journey(state)
{
    private const string Name = CliProject.Deployment;
    private const int Keys = 10_000;

    private static readonly TimeSpan s_fault = TimeSpan.FromSeconds(35);

    [Step]
    public async Task Master_IsCutOffWhileItsReplicaIsFarBehind_IsAwaited()
    {
        var shard = await LiveShard.FindAsync(Project, Name);
        var value = NewValue();

        await using (await FallBehindAsync(shard, value))
        await using (await PodFaults.CutLinkAsync(shard.Master.Uid))
        {
            await AwaitsMasterAsync(shard);
            await Task.Delay(TimeSpan.FromSeconds(20));
            Assert.False(await shard.IsMasterAsync(shard.Replica));
        }

        await Project.WaitUntilHealthyAsync();
        Assert.Equal(Keys, await (await LiveShard.FindAsync(Project, Name)).CountAsync(Keys, value));
    }

    [Step]
    public async Task Master_HangsWhileItsReplicaIsFarBehind_IsReplacedByAPersonWithOnlyAKubeconfig()
    {
        var shard = await LiveShard.FindAsync(Project, Name);

        await using (await FallBehindAsync(shard, NewValue()))
        await using (await PodFaults.StopProcessAsync(shard.Master.Uid))
        {
            await AwaitsMasterAsync(shard);
            var failover = await Project.RunWithoutStackAsync("failover", Name, "--lost", "--yes");
            failover.Succeeded().Says($"Stop {shard.Master.Name}, which hangs");
        }

        await Project.WaitUntilHealthyAsync();
        Assert.True(await shard.IsMasterAsync(shard.Replica));
        (await Project.RunAsync("status")).Says($"RI4955 {shard.Replica.Name}", $"{shard.Master.Name} was replaced");
    }

    [Step]
    public async Task Master_IsCutOffBesideItsClients_LosesAboutFiveSeconds()
    {
        var lost = await WriteThroughAsync(ServerFault.Cut);

        Timeline.Print($"{topology}: a cut has lost the writes of {lost.TotalSeconds:0.0} s");
        Assert.InRange(lost.TotalSeconds, 0, 6);
    }

    [Step]
    public async Task Master_HangsAndIsReplaced_LosesNoWrite() =>
        Assert.Equal(TimeSpan.Zero, await WriteThroughAsync(ServerFault.Hang));

    [Step]
    public async Task Master_IsIdleAndHangs_IsReplaced()
    {
        var shard = await LiveShard.FindAsync(Project, Name);
        await Task.Delay(ServerFault.SafeAge);

        await using (await PodFaults.StopProcessAsync(shard.Master.Uid))
            await Poll.UntilAsync(() => shard.IsMasterAsync(shard.Replica), s_fault, () => "a failover");

        await Project.WaitUntilHealthyAsync();
    }

    protected override async Task DeployAsync()
    {
        var own = topology == "sentinel" ? "replicas: 1\nproxy: { replicas: 1 }" : "";
        Project.WriteDeployment(Name, $"topology: {topology}\nresources: {{ cpu: 20m, memory: 512Mi }}\n{own}");
        (await Project.UpAsync()).Succeeded();
        await (await LiveShard.FindAsync(Project, Name)).SendAsync("SET", 10, "old");
    }

    private static string NewValue() => $"{Guid.NewGuid()}".PadRight(1_000, 'x');

    /// <summary>The replica needs 100 s for the writes, which are 30 s old when this returns.</summary>
    private static async Task<PodFaults> FallBehindAsync(LiveShard shard, string value)
    {
        var slowLink = await PodFaults.SlowLinkAsync(shard.Replica.Uid, kilobytesPerSecond: 100);
        await shard.SendAsync("SET", Keys, value);
        await Task.Delay(TimeSpan.FromSeconds(30));
        return slowLink;
    }

    private async Task AwaitsMasterAsync(LiveShard shard)
    {
        CliResult? status = null;
        await Poll.UntilAsync(
            async () => (status = await Project.RunAsync("status")).Output.Contains("RI5113"), Poll.Healing,
            () => $"a shard that waits in\n{status?.Output}");
        Timeline.Print(status!.Output);
        status.Says($"waits for its master {shard.Master.Name}", "are missing", $"failover {Name} --lost");
    }

    /// <summary>A client in the master's pod counts ten times a second, and so isn't cut off from it.</summary>
    /// <returns>For how long it got acknowledgements that are lost.</returns>
    private async Task<TimeSpan> WriteThroughAsync(string fault)
    {
        var shard = await LiveShard.FindAsync(Project, Name);
        var counter = $"{LiveShard.Tag}{Guid.NewGuid():N}";
        await using var connection = await RespConnection.ConnectAsync(
            NodeNetwork.OptionsInPod(shard.Master.Uid, shard.Password) with { CommandTimeout = Poll.Healing });
        List<DateTimeOffset> acknowledged = [];
        var counting = Record.ExceptionAsync(async () =>
        {
            while (true)
            {
                await connection.ExecuteAsync(RespCommand.Create("INCR", counter));
                acknowledged.Add(Timeline.Now);
                await Task.Delay(TimeSpan.FromMilliseconds(100));
            }
        });
        await Task.Delay(TimeSpan.FromSeconds(3));

        var faultAt = Timeline.Now;
        await ServerFault.CauseAsync(fault, shard.Master, s_fault);
        await counting.WaitAsync(Poll.Healing);
        await Project.WaitUntilHealthyAsync();

        Assert.True(await shard.IsMasterAsync(shard.Replica));
        await using var successor = shard.Connect(shard.Replica);
        var kept = int.Parse(await successor.SaysAsync("GET", counter));
        return kept >= acknowledged.Count ? TimeSpan.Zero : acknowledged[^1] - faultAt;
    }
}

public sealed class ClusterFailoverJourney(Journey.State state) : FailoverJourney(state, "cluster");

public sealed class SentinelFailoverJourney(Journey.State state) : FailoverJourney(state, "sentinel");
