using RedisInfra.Model.Takeover;

namespace Lab.Tests.Takeover;

/// <summary>The steps of <see cref="TakeoverJourney"/> with the other charts, and with more interruptions.</summary>
[Trait("Category", "Soak")]
public sealed class ChartSoakTests : ProjectFixture
{
    public static TheoryData<string> Charts => [.. Chart.Others.Keys];

    [LabTheory]
    [MemberData(nameof(Charts))]
    public async Task Release_UnderLoad_IsRolledBack_AndThenLeft(string name)
    {
        var chart = Chart.Others[name];
        await using var takeover = new ChartTakeover(Project, chart);
        await takeover.InstallAsync();

        await takeover.SwitchAndRollBackAsync();
        await takeover.EnsureSwitchedAsync();
        await takeover.DisturbAsync();

        if (name == "subchart")
            await CleanUpSubchartAsync(takeover);
        else
            await takeover.CleanUpAsync(takeover.Helm.EmptyAndUninstallAsync);
    }

    /// <summary>By time alone, few kills would hit the copy or the switch. So most wait until that begins.</summary>
    [LabFact]
    public async Task Up_KilledTwentyTimes_LosesNoWrite()
    {
        await using var takeover = new ChartTakeover(Project, Chart.SingleServer);
        await takeover.InstallAsync(keys: 100_000);
        await using var writers = await takeover.StartWritersAsync();

        for (var kill = 0; kill < 20; kill++)
        {
            // Each copy has another fence.
            var earlierFence = (await takeover.RecordAsync())?.Fence;
            await (kill switch
            {
                < 4 => takeover.KillUpAsync(_ => true, UpTo(seconds: 12)),
                < 14 => takeover.KillUpAsync(record => record?.Fence != earlierFence, UpTo(seconds: 2)),
                < 19 => takeover.KillUpAsync(record => record is { Old.Count: > 0 } && record.Fence != earlierFence),
                _ => takeover.KillUpAsync(record => record?.Stage == TakeoverStage.Switching),
            });
        }

        await takeover.EnsureSwitchedAsync();
        await writers.LostNothingAsync();

        static TimeSpan UpTo(int seconds) => TimeSpan.FromSeconds(Random.Shared.NextDouble() * seconds);
    }

    /// <summary>The release also has the application, so it must stay.</summary>
    private async Task CleanUpSubchartAsync(ChartTakeover takeover)
    {
        const string Application = "shop-application";
        var pod = await Project.UidAsync($"{Application}-0");
        var address = await Project.AddressAsync("shop-redis-master");
        await using var writers = await takeover.StartWritersAsync();

        (await takeover.Helm.UpgradeAsync("--set", "redis.enabled=false")).Succeeded();
        var history = (await Project.ObjectsAsync()).Keys.Where(name => name.Contains("sh.helm.release"));
        string[] objects = [$"StatefulSet/{Application}", $"Pod/{Application}-0", $"ConfigMap/{Application}"];
        await takeover.CleanUpAsync(() => Task.CompletedTask, [.. objects, .. history]);
        (await takeover.Helm.UpgradeAsync("--wait")).Succeeded();

        var errors = await writers.LostNothingAsync();
        Assert.Empty(errors);
        Assert.Equal(pod, await Project.UidAsync($"{Application}-0"));
        Assert.Equal(address, await Project.AddressAsync("shop-redis-master"));
        // The new pod only becomes ready after a write with the password of the Secret.
        await Project.ReplacePodsAsync($"{Application}-0");
    }
}
