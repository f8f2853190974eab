using System.Diagnostics;

namespace Kubernetes.Tests.Cluster;

/// <summary>
/// The example cluster-changing-ips: pods get new addresses, one or all at once, and nobody has to do anything about
/// it.
/// </summary>
public sealed class HealTests(ChangingIpsCluster scenario) : IClassFixture<ChangingIpsCluster>
{
    private static readonly TimeSpan s_replacing = TimeSpan.FromSeconds(180);
    private static readonly TimeSpan s_healing = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan s_serving = TimeSpan.FromSeconds(2);

    [LabFact]
    public Task AllPodsDeleted_HealsWithEveryKey() => HealsAsync(round: 1);

    [LabTheory]
    [Rounds(20)]
    [Trait("Category", "Soak")]
    public Task AllPodsDeleted_AgainAndAgain_HealsWithEveryKey(int round) => HealsAsync(round);

    /// <summary>Once as the kubelet does, with a handover, and once with too little time for one.</summary>
    [LabTheory]
    [InlineData(60)]
    [InlineData(1)]
    public async Task MasterDeleted_ClientsGoOnWhenItIsBack(int graceSeconds)
    {
        await scenario.Cluster.IsWholeAsync(s_settling);
        await using var workload = await Workload.StartAsync(scenario.Cluster, keys: 100);
        await workload.HasAllKeysAsync(s_settling);
        var master = (await scenario.Cluster.MastersAsync())[0];
        var before = (await PodsAsync()).Where(pod => pod.Key == master).ToDictionary();

        await scenario.Project.KubectlAsync(
            "delete", "pod", master, "--wait=false", $"--grace-period={graceSeconds}");

        await AreReplacedAsync(before);
        var ready = Stopwatch.GetTimestamp();
        await workload.GoesOnAsync(Poll.Healing);
        var waited = Stopwatch.GetElapsedTime(ready);
        await scenario.Cluster.IsWholeAsync(s_settling);
        Assert.Empty(await workload.FindLostAsync());
        TimeLimitException.ThrowIfOver(s_serving, waited, "serving again");
    }

    private async Task HealsAsync(int round)
    {
        await scenario.Cluster.IsWholeAsync(s_settling);
        var before = await PodsAsync();
        var deleted = Stopwatch.GetTimestamp();

        await scenario.Project.KubectlAsync("delete", "pod", "--all", "--wait=false");

        await AreReplacedAsync(before);
        var ready = Stopwatch.GetTimestamp();
        await IsOkOnAllAsync();
        var ok = Stopwatch.GetElapsedTime(ready);
        Assert.Empty(await scenario.FindLostAsync());
        TimeLimitException.ThrowIfOver(s_healing, ok, "healing");
        await scenario.Cluster.IsWholeAsync(s_settling);
        var after = await PodsAsync();
        Assert.Empty(after.Values.Select(pod => pod.Address).Intersect(before.Values.Select(pod => pod.Address)));
        Console.WriteLine(
            $"round {round}: ready {Stopwatch.GetElapsedTime(deleted, ready).TotalSeconds:0.0} s after the deletion, "
            + $"ok on all {ok.TotalSeconds:0.0} s later, whole {Stopwatch.GetElapsedTime(ready).TotalSeconds:0.0} s");
    }

    /// <summary>Until each of these is another one, and ready.</summary>
    private Task AreReplacedAsync(Dictionary<string, (string Uid, string Address, bool Ready)> old) => Poll.UntilAsync(
        async () => await PodsAsync() is { Count: LiveCluster.Members } now
            && old.All(pod => now[pod.Key].Ready && now[pod.Key].Uid != pod.Value.Uid),
        s_replacing, () => $"others that are ready in the place of {string.Join(' ', old.Keys)}");

    private async Task IsOkOnAllAsync()
    {
        string[] states = [];
        await Poll.UntilAsync(
            async () =>
            {
                states = await Task.WhenAll((await scenario.Cluster.AddressesAsync()).Select(async pod =>
                    await scenario.Cluster.AskAsync(pod.Value, "CLUSTER", "INFO")));
                return states.Length == LiveCluster.Members
                    && states.All(state => state.Contains("cluster_state:ok", StringComparison.Ordinal));
            },
            Poll.Healing, () => string.Join('\n', states));
    }

    /// <summary>The pods that aren't going and have an address.</summary>
    private async Task<Dictionary<string, (string Uid, string Address, bool Ready)>> PodsAsync()
    {
        return (await scenario.Project.PodsAsync()).ToDictionary(
            pod => pod.Name, pod => (pod.Uid, pod.Address, pod.Ready));
    }
}
