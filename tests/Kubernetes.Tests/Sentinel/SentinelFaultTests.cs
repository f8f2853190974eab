using System.Diagnostics;

namespace Kubernetes.Tests.Sentinel;

/// <summary>What happens to a set while clients write: its master stops, is cut off, goes; all go; it grows and
/// shrinks. Each finds a whole set and leaves one.</summary>
public sealed class SentinelFaultTests(SentinelSet set) : IClassFixture<SentinelSet>
{
    private const int Size = 3;
    private const int Keys = 400;

    /// <summary>What a master may have acknowledged and not yet passed on: far less than a second of these writers.
    /// </summary>
    private const int MayBeLost = 100;
    private static readonly TimeSpan s_fault = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_failover = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_forming = TimeSpan.FromSeconds(30);

    [LabFact]
    public Task MastersProcessStops_AnotherTakesOver_AndItComesBackAsAReplica() => FailsOverAsync(
        set.ByProxy, MayBeLost,
        async master => await PodFaults.StopProcessAsync(await set.Project.UidAsync(master)));

    [LabFact]
    public Task MastersLinkIsCut_AnotherTakesOver_AndItComesBackAsAReplica() => FailsOverAsync(
        set.BySentinels, MayBeLost,
        async master => await PodFaults.CutLinkAsync(await set.Project.UidAsync(master)));

    [LabTheory]
    [Rounds(10)]
    [Trait("Category", "Soak")]
    public Task MastersPodDeleted_AnotherTakesOver_NothingIsLost(int round) => FailsOverAsync(
        round % 2 == 0 ? set.ByProxy : set.BySentinels, 0,
        async master =>
        {
            await set.Project.KubectlAsync("delete", "pod", master, "--wait=false");
            return null;
        });

    [LabFact]
    public async Task Users_MayWhatTheirRulesSay_AndNothingElse()
    {
        await set.Live.FollowAsync(Size);
        await using var member = await set.Live.ConnectAsUserAsync(SentinelSet.User);
        await using var sentinel = await set.Live.ConnectToSentinelsAsUserAsync(SentinelSet.User);

        Assert.Equal("OK", await member.SaysAsync("SET", "user", "is known"));
        Assert.StartsWith("NOPERM", await member.SaysAsync("FLUSHALL"));
        Assert.StartsWith("NOPERM", await member.SaysAsync("CONFIG", "GET", "*"));
        Assert.Equal("", await sentinel.SaysAsync("SENTINEL", "GET-MASTER-ADDR-BY-NAME", SentinelSet.Name));
        Assert.StartsWith("NOPERM", await sentinel.SaysAsync("SENTINEL", "FAILOVER", SentinelSet.Name));
    }

    /// <summary>The pods are rolled, and masters hand over.</summary>
    [LabFact]
    [Trait("Category", "Soak")]
    public async Task Up_OtherRules_HoldAfterwards_AndNoWriteIsLost()
    {
        await set.Live.FollowAsync(Size);
        await using var workload = ProxyWorkload.StartNumbered(set.ByProxy);
        await workload.GoesOnAsync(Poll.Healing);
        workload.TakeLongest();
        await set.UpAsync(Size, "~w* +@read +@write -@dangerous");
        await workload.GoesOnAsync(Poll.Healing);
        var longest = workload.TakeLongest();
        await using var member = await set.Live.ConnectAsUserAsync(SentinelSet.User);
        Assert.StartsWith("NOPERM", await member.SaysAsync("SET", "user", "may only write w*"));
        Assert.Empty(await workload.FindWrongAsync());
        await set.UpAsync(Size);
        TimeLimitException.ThrowIfOver(s_failover, longest, "a write");
        Console.WriteLine(
            $"a write waited {longest.TotalMilliseconds:0} ms at most; none of {workload.Acknowledged} lost");
    }

    [LabFact]
    public Task AllPodsDeleted_FormsAgainWithTheNewestData() => AllPodsAsync(1);

    [LabTheory]
    [Rounds(10)]
    [Trait("Category", "Soak")]
    public Task AllPodsDeleted_AgainAndAgain_FormsWithTheNewestData(int round) => AllPodsAsync(round);

    [LabFact]
    [Trait("Category", "Soak")]
    public async Task Up_FiveAndBackToThree_ClientsGoOn()
    {
        var longest = TimeSpan.Zero;
        await set.Live.FollowAsync(Size);
        await using var workload = ProxyWorkload.StartNumbered(set.ByProxy);
        await workload.GoesOnAsync(Poll.Healing);
        foreach (var count in new[] { 5, Size })
        {
            workload.TakeLongest();
            await set.UpAsync(count);
            await workload.GoesOnAsync(Poll.Healing);
            var waited = workload.TakeLongest();
            if (waited > longest)
                longest = waited;
            await set.Live.FollowAsync(count);
            (await set.Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
        }

        Assert.Empty(await workload.FindWrongAsync());
        Console.WriteLine(
            $"a write waited {longest.TotalMilliseconds:0} ms at most; none of {workload.Acknowledged} lost");
    }

    /// <summary>
    /// Writers find another master in time, and little of what they were told is gone, after the old one is back too.
    /// </summary>
    private async Task FailsOverAsync(
        Func<Task<IWorkloadClient>> connect, int mayBeLost, Func<string, Task<PodFaults?>> cause)
    {
        await set.Live.FollowAsync(Size);
        await using var workload = ProxyWorkload.StartNumbered(connect);
        await workload.GoesOnAsync(Poll.Healing);
        var before = await set.Live.MasterAsync();
        workload.TakeLongest();
        await using (await cause(before))
        {
            var over = Task.Delay(s_fault);
            await set.Live.AnotherMasterAsync(before);
            await workload.GoesOnAsync(Poll.Healing);
            if (mayBeLost > 0)
                await over;
        }

        await set.Live.FollowAsync(Size);
        await workload.GoesOnAsync(Poll.Healing);
        Assert.NotEqual(before, await set.Live.MasterAsync());
        var longest = workload.TakeLongest();
        var lost = await workload.FindWrongAsync();
        Assert.InRange(lost.Count, 0, mayBeLost);
        TimeLimitException.ThrowIfOver(s_failover, longest, "a write");
        Console.WriteLine(
            $"a write waited {longest.TotalMilliseconds:0} ms at most; {lost.Count} of {workload.Acknowledged} lost");
    }

    private async Task AllPodsAsync(int round)
    {
        await set.Live.FollowAsync(Size);
        await using var client = await set.Live.ConnectAsync(SentinelSet.Name);
        await client.WriteAsync($"round{round}", Keys, Poll.Healing);
        var before = await set.Live.PodsAsync();

        await set.Project.KubectlAsync("delete", "pod", "--all", "--wait=false");

        long? ready = null;
        await Poll.UntilAsync(
            async () =>
            {
                var pods = await set.Live.PodsAsync();
                if (ready is null && pods.Count == before.Count && !pods.Keys.Intersect(before.Keys).Any()
                    && pods.Values.All(pod => pod.Ready))
                {
                    ready = Stopwatch.GetTimestamp();
                }

                return ready is not null && await client.CountAsync($"round{round}", Keys) == Keys;
            },
            Poll.Healing, () => "every key, from pods that are all new");
        var took = Stopwatch.GetElapsedTime(ready!.Value);
        TimeLimitException.ThrowIfOver(s_forming, took, "forming again");
        await set.Live.FollowAsync(Size);
        await client.WriteAsync("after", Keys, Poll.Healing);
        Console.WriteLine($"every key {took.TotalSeconds:0.0} s after the last pod was ready");
    }
}
