using System.Text.RegularExpressions;
using RedisInfra.Model.Takeover;

namespace Lab.Tests.Takeover;

/// <summary>A Sentinel set takes over Bitnami's chart with Sentinel, gives it back, and takes it over again.</summary>
public sealed class TakeoverJourney(Journey.State state) : Journey(state)
{
    private ChartTakeover Takeover => Owned<ChartTakeover>();

    [Step]
    public async Task Up_AsInspectProposesIt_OnlyRehearses()
    {
        await using var writers = await Takeover.StartWritersAsync();

        (await Takeover.UpAsync()).Says("data: orders: rehearses the takeover", "None differs");

        await writers.LostNothingAsync();
        await Takeover.Old.WorkAsync();
        var pods = await Project.NodePodsAsync("app.kubernetes.io/instance=orders");
        Assert.Equal(Lab.Nodes, pods.Select(pod => pod.Node).Distinct().Order());
    }

    [Step]
    public Task Rollback_AfterASwitchUnderLoad_RestoresTheRelease() => Takeover.SwitchAndRollBackAsync();

    [Step]
    public async Task Up_KilledDuringTheSwitch_TheNextUpFinishesIt()
    {
        await using var writers = await Takeover.StartWritersAsync();
        await Takeover.KillUpAsync(record => record?.Stage == TakeoverStage.Switching);
        Assert.Equal(TakeoverStage.Switching, (await Takeover.RecordAsync())!.Stage);

        await Takeover.EnsureSwitchedAsync();

        await writers.LostNothingAsync();
    }

    [Step]
    public async Task Release_AppliedAgain_StartsNoOldServer_AndUpRepairsItsService()
    {
        await Takeover.EnsureSwitchedAsync();

        await Takeover.DisturbAsync();

        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();
    }

    [Step]
    public async Task Release_CreatedAgain_IsOnlyStoppedWithConsent()
    {
        await Takeover.EnsureSwitchedAsync();
        await Project.KubectlAsync(
            "delete", "statefulset/shop-redis-node", "service/shop-redis", "--cascade=foreground");
        await Takeover.Helm.ForceAsync("--wait");
        await Takeover.Old.WorkAsync();

        (await Project.RunAsync("status")).ExitedWith(1, "RI8016", "RI8031", "shop-redis-node");
        var refusal = (await Project.UpAsync()).Failed("RI8016");
        await Takeover.Old.WorkAsync();

        var codes = Regex.Matches(refusal.Output, "change-[0-9a-f]{8}").Select(code => code.Value).Distinct();
        Project.Set("orders.allowDataLoss", $"[{string.Join(',', codes)}]");
        (await Project.UpAsync()).Succeeded().Says("RI8018");
        await Takeover.OnlyNewServersServeAsync();
        (await Project.RunAsync("status")).Says("may have writes from after the switch");
    }

    [Step]
    public async Task CleanUp_UnderLoad_LeavesOnlyTheServiceAndTheSecretOfTheRelease()
    {
        await Takeover.EnsureSwitchedAsync();

        await Takeover.CleanUpAsync(Takeover.Helm.EmptyAndUninstallAsync);
    }

    /// <summary>Others' charts don't meet the restricted Pod Security level, and a takeover patches them.</summary>
    protected override Task RestrictAsync() => Task.CompletedTask;

    protected override Task DeployAsync() => Project.Own(new ChartTakeover(Project, Chart.Sentinel)).InstallAsync();
}
